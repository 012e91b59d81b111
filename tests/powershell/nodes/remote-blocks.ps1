# Lists what a remote block of the change script takes from the script around it. A real node would not have that.
function Find-Ast($Tree, [string]$Type) { $Tree.FindAll({ $args[0].GetType().Name -eq $Type }, $true) }

$source = (Get-Content -Raw "$PSScriptRoot/../../../cli/plan/apply/*.ps1" -Exclude runner.ps1) -join "`n"
$tree = [scriptblock]::Create((Get-Content -Raw "$PSScriptRoot/../../../cli/plan/apply/runner.ps1") + $source).Ast
$functions = (Find-Ast $tree FunctionDefinitionAst).Name
$blocks = (Find-Ast $tree CommandAst | Where-Object { $_.GetCommandName() -eq 'Invoke-OnNode' }).CommandElements.ScriptBlock | Where-Object { $_ }
if ($blocks.Count -lt 20) { throw 'The remote blocks were not found.' }

foreach ($block in $blocks) {
    $declarations = @((Find-Ast $block ParameterAst).Name; (Find-Ast $block AssignmentStatementAst).Left; (Find-Ast $block ForEachStatementAst).Variable)
    $own = @($declarations | Where-Object { $_ } | ForEach-Object { Find-Ast $_ VariableExpressionAst }).VariablePath.UserPath
    (Find-Ast $block VariableExpressionAst).VariablePath.UserPath | Where-Object { $_ -and $_ -notin $own -and $_ -notmatch '^(_|args|null|true|false|Matches|env:.*)$' }
    Find-Ast $block CommandAst | ForEach-Object { $_.GetCommandName() } | Where-Object { $_ -in $functions }
}
