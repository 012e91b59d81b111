# Finds what Windows PowerShell 4.0 and 5.1, or the cluster cmdlets of Windows Server 2012 and 2016, do not have.
#   pwsh -File compat.ps1 script.ps1      prints one line for each finding; exit code 1 if there is one
# Dot-source it without a path to get the function Find-Incompatible for tests.
param([string]$Path, [string]$Lists = "$PSScriptRoot/../reference")

function Find-Incompatible([string]$Text, [string[]]$PowerShell = @('4.0', '5.1'), [string[]]$Server = @('2012', '2016')) {
    $tokens = $errors = $null
    $tree = [System.Management.Automation.Language.Parser]::ParseInput($Text, [ref]$tokens, [ref]$errors)
    foreach ($e in $errors) { New-Finding $e.Extent "does not parse: $($e.Message)" }
    Find-NewSyntax $tree ($PowerShell -contains '4.0')
    Find-NewToken $tokens
    Find-NewCommand $tree $PowerShell $Server
}

function New-Finding($Extent, [string]$What) { [pscustomobject]@{ Line = $Extent.StartLineNumber; What = $What; Text = $Extent.Text } }

function Find-NewSyntax($Tree, [bool]$For4) {
    foreach ($a in $Tree.FindAll({ $true }, $true)) {
        $what = switch ($a.GetType().Name) {
            'TernaryExpressionAst' { 'the ternary operator needs 7.0' }
            'PipelineChainAst' { '&& and || need 7.0' }
            'PipelineAst' { if ($a.Background) { 'a trailing & needs 6.0' } }
            'BinaryExpressionAst' {
                if ($a.Operator -eq 'QuestionQuestion') { '?? needs 7.0' }
                if ($a.Operator -in 'Ireplace', 'Creplace' -and $a.Right -is [System.Management.Automation.Language.ScriptBlockExpressionAst]) { '-replace with a script block needs 6.1' }
            }
            'AssignmentStatementAst' { if ($a.Operator -eq 'QuestionQuestionEquals') { '??= needs 7.0' } }
            { $_ -in 'MemberExpressionAst', 'IndexExpressionAst', 'InvokeMemberExpressionAst' } { if ($a.NullConditional) { '?. and ?[] need 7.1' } }
            'ScriptBlockAst' { if ($a.CleanBlock) { 'clean {} needs 7.3' } }
            'TypeDefinitionAst' { if ($For4) { 'class and enum need 5.0' } }
            'UsingStatementAst' { if ($For4) { 'using needs 5.0' } }
            'VariableExpressionAst' {
                if ($a.VariablePath.UserPath -in 'IsWindows', 'IsLinux', 'IsMacOS', 'IsCoreCLR', 'PSStyle') { 'this variable needs 6.0 or later' }
            }
        }
        if ($For4 -and $a -is [System.Management.Automation.Language.InvokeMemberExpressionAst] -and $a.Static -and "$($a.Member)" -eq 'new') { $what = '::new() needs 5.0' }
        $what | Where-Object { $_ } | ForEach-Object { New-Finding $a.Extent $_ }
    }
}

function Find-NewToken($Tokens) {
    $before = 'NewLine'
    foreach ($t in $Tokens) {
        if ($t.Text -match '[^\x00-\x7F]') { New-Finding $t.Extent 'not ASCII: 5.1 reads it in the code page of the system' }
        if ($t.Kind -eq 'Pipe' -and $before -eq 'NewLine') { New-Finding $t.Extent 'a line that begins with a pipe needs 7.0' }
        if ($t.Kind -eq 'Number' -and $t.Text -notmatch '^-?(0x[0-9a-f]+|[0-9.]+(e[+-]?[0-9]+)?d?)l?([kmgtp]b)?$') { New-Finding $t.Extent 'this number needs 6.2 or later' }
        if ("$($t.Kind)" -match 'Expandable' -and $t.Text -match '(?<!`)(``)*`(e|u\{)') { New-Finding $t.Extent '`e and `u{} need 6.0' }
        if ($t.Kind -notin 'Comment', 'LineContinuation') { $before = $t.Kind }
    }
}

function Find-NewCommand($Tree, [string[]]$PowerShell, [string[]]$Server) {
    if (-not $script:Builtin) {
        $script:Builtin = Get-Content "$Lists/builtin-cmdlets-4.0-5.1.json" -Raw | ConvertFrom-Json -AsHashtable
        $script:Cluster = Get-Content "$Lists/cmdlets-by-release.json" -Raw | ConvertFrom-Json -AsHashtable
    }
    $common = 'Verbose', 'Debug', 'ErrorAction', 'WarningAction', 'ErrorVariable', 'WarningVariable', 'OutVariable', 'OutBuffer', 'PipelineVariable', 'WhatIf', 'Confirm'
    $own = $Tree.FindAll({ $args[0] -is [System.Management.Automation.Language.FunctionDefinitionAst] }, $true).Name
    foreach ($c in $Tree.FindAll({ $args[0] -is [System.Management.Automation.Language.CommandAst] }, $true)) {
        $name = $c.GetCommandName()
        if (-not $name -or $name -in $own -or $name -like '*.exe') { continue }
        $used = $c.CommandElements | Where-Object { $_ -is [System.Management.Automation.Language.CommandParameterAst] } | ForEach-Object ParameterName
        if ($Builtin.ContainsKey($name)) {
            foreach ($v in $PowerShell) {
                if (-not $Builtin[$name].ContainsKey($v)) { New-Finding $c.Extent "$name is not in PowerShell $v"; continue }
                $used | Where-Object { $_ -notin $Builtin[$name][$v] -and $_ -notin $common } | ForEach-Object { New-Finding $c.Extent "$name has no -$_ in PowerShell $v" }
            }
        }
        elseif ($Cluster.ContainsKey($name)) {
            foreach ($v in $Server) {
                if ($v -notin $Cluster[$name].in) { New-Finding $c.Extent "$name is not in Windows Server $v"; continue }
                $used | Where-Object { $v -notin $Cluster[$name].params[$_] -and $_ -notin $common } | ForEach-Object { New-Finding $c.Extent "$name has no -$_ in Windows Server $v" }
            }
        }
        else { New-Finding $c.Extent "$name is an alias, or not in Windows PowerShell" }
    }
}

if ($Path) {
    $found = @(Find-Incompatible (Get-Content -LiteralPath $Path -Raw))
    $found | ForEach-Object { "${Path}:$($_.Line): $($_.What)" }
    exit [int]($found.Count -gt 0)
}
