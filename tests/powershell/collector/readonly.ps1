# Proves from the syntax tree that collect.ps1 can change nothing but write its one new file. Returns what speaks against it.
#   . ./readonly.ps1; Find-Change (Get-Content collect.ps1 -Raw)
# The proof is a list of what is allowed. Everything else is a finding: an unknown command, a method, an assignment to a property.
using namespace System.Management.Automation.Language

$Reads = @(
    'Get-Acl', 'Get-CimAssociatedInstance', 'Get-CimInstance', 'Get-Command', 'Get-Content', 'Get-Date', 'Get-ItemProperty', 'Select-Xml', 'Test-Path'
    # Not every Get- cmdlet only reads: Get-ClusterLog writes files on all nodes. So they are listed by name.
    'Get-Cluster', 'Get-ClusterAffinityRule', 'Get-ClusterCheckpoint', 'Get-ClusterFaultDomain', 'Get-ClusterGroup', 'Get-ClusterGroupSet', 'Get-ClusterNetwork'
    'Get-ClusterNetworkInterface', 'Get-ClusterNode', 'Get-ClusterOwnerNode', 'Get-ClusterParameter', 'Get-ClusterQuorum', 'Get-ClusterResource'
    'Get-ClusterResourceDependency', 'Get-ClusterResourceType', 'Get-ClusterSharedVolume'
)
$Computes = 'ConvertTo-Json', 'ForEach-Object', 'Join-Path', 'Select-Object', 'Where-Object', 'Set-StrictMode', 'Write-Error', 'Write-Progress'
$OwnFunctions = 'Read-Part', 'Get-Cause', 'Get-AccessPoint', 'Select-Text', 'Find-Account', 'Read-Installation', 'Read-Instance', 'Read-Result', 'Get-Cluster', 'Get-ClusterGroup', 'Get-ClusterNetwork', 'Get-ClusterNode', 'Get-ClusterResource'
$Types = 'string', 'string[]', 'char[]', 'ordered', 'adsi', 'switch'
# No computer, no credentials, no -Force, nothing that names a variable.
$Allowed = 'Activity', 'ArgumentList', 'ChildPath', 'ClassName', 'Compress', 'Encoding', 'ErrorAction', 'First', 'Format', 'InputObject', 'ItemType', 'LiteralPath', 'Message', 'Name',
    'Namespace', 'Off', 'Path', 'Property', 'Raw', 'ReadCount', 'Content', 'RegistryCheckpoint', 'ResultClassName', 'Status', 'TargetObject', 'TypeName', 'Unique', 'Value', 'XPath'

function Find-Change([string]$Text) {
    $errors = $null
    $tree = [Parser]::ParseInput($Text, [ref]$null, [ref]$errors)
    foreach ($e in $errors) { "does not parse: $($e.Message)" }
    $created = 0
    foreach ($node in $tree.FindAll({ $true }, $true)) {
        $finding = switch ($node.GetType().Name) {
            CommandAst { Find-CommandChange $node; if ($node.GetCommandName() -eq 'New-Item') { $created++ } }
            FunctionDefinitionAst { if ($node.Name -notin $OwnFunctions) { 'defines a function that is not listed' } }
            InvokeMemberExpressionAst { if ($node.Extent.Text -notin '$search.FindOne()', '$first.Found.Clone()', '$_.Exception.GetBaseException()', '$adapter.Fill($results)', '$account.TrimStart(''\'')') { 'calls a method' } }
            AssignmentStatementAst {
                $left = $node.Left
                if ($left -is [VariableExpressionAst]) { if ($left.VariablePath.IsDriveQualified -or "$($left.VariablePath)" -match '^(global|local|private|using):') { 'sets a variable of the session' } }
                elseif ($left.Extent.Text -notin '$copy.$name', '$Found[$Part]', '$Output.Json', '$Output.NotRead', '$Output.Shares', '$Output.Servers', '$search.SearchRoot', '$adapter.SelectCommand.CommandTimeout', '$groups, $objects', '$domain, $name', '$list, $message', '$name, $domain') { 'sets a property' }
            }
            UnaryExpressionAst { if ("$($node.TokenKind)" -match 'Plus|Minus') { 'sets a value' } }
            FileRedirectionAst { 'writes to a file' }
            { $_ -in 'TypeConstraintAst', 'TypeExpressionAst' } { if ($node.TypeName.FullName -notin $Types) { 'uses a type that is not listed' } }
            { $_ -in 'UsingStatementAst', 'TypeDefinitionAst', 'DataStatementAst', 'ConfigurationDefinitionAst', 'TrapStatementAst' } { 'is not needed here' }
        }
        $finding | ForEach-Object { "line $($node.Extent.StartLineNumber): $_`: $($node.Extent.Text.Split("`n")[0].Trim())" }
    }
    Find-QueryChange $tree
    if ($created -ne 1) { "New-Item stands $created times in it" }
}

# The two texts that SQL Server gets stand in the script, and have only SELECT.
function Find-QueryChange($Tree) {
    $uses = @($Tree.FindAll({ $args[0] -is [VariableExpressionAst] -and "$($args[0].VariablePath)" -match '(^|:)(Query|FileQuery|PSCommandPath)$' }, $true))
    if ("$($uses.Extent.Text)" -ne '$PSCommandPath $PSCommandPath $Query $FileQuery $Query $FileQuery $PSCommandPath') { return 'may send another script or query' }
    $query = $uses[2, 3].Parent.Right.Expression
    if ($query.StringConstantType -ne 'SingleQuotedHereString') { return 'computes its query' }
    if ("$(Get-QueryWay $Tree)" -cne "$QueryWay") { return 'may send another query' }
    $query.Value -split '(?m)^(?=-- What stays)' | ForEach-Object { Find-SqlChange $_ }
}

$QueryWay = @(
    'function Read-Result($Server, $Text) {'
    '$adapter = New-Object -TypeName System.Data.SqlClient.SqlDataAdapter -ArgumentList $Text,'
    '$groups, $objects = $Query -split ''(?m)^(?=-- What stays)'''
    '$rows = @(Read-Result $Server $groups)'
    'try { Read-Result $Server $objects } catch { Write-Error -Message "The logins and jobs of ${Server}: $_" -TargetObject $_ }'
    'try { $files = @(Read-Result $server $FileQuery) } catch { Write-Error -Message "The folders of ${server}: $_" -TargetObject $_; continue }'
)

# The lines that can touch a text on its way to SQL Server.
function Get-QueryWay($Tree) {
    $senders = $Tree.FindAll({ $args[0] -is [FunctionDefinitionAst] -and $args[0].Name -in 'Read-Result', 'Read-Instance' }, $true)
    $variables = @($senders).FindAll({ $args[0] -is [VariableExpressionAst] -and "$($args[0].VariablePath)" -in 'Text', 'groups', 'objects' }, $true)
    $calls = $Tree.FindAll({ $args[0] -is [StringConstantExpressionAst] -and $args[0].Value -match '^Read-Result$|SqlDataAdapter$' }, $true)
    (@($variables) + @($calls)).Extent | Sort-Object StartLineNumber -Unique | ForEach-Object { $_.StartScriptPosition.Line.Trim() }
}

# A text that sp_executesql runs must pass too. Only a quoted name and the id of a group may be put into it.
function Find-SqlChange([string]$Sql) {
    $words = 'INTO|INSERT|UPDATE|DELETE|MERGE|EXEC|EXECUTE|ALTER|CREATE|DROP|TRUNCATE|GRANT|DENY|REVOKE|BACKUP|RESTORE|DBCC|KILL|SHUTDOWN|RECONFIGURE|SET|OPEN\w+'
    $texts = [Collections.Generic.List[string]]::new()
    $code = $Sql -replace "--.*|N?'((?:[^']|'')*)'", {
        if ($_.Groups[1].Success) { "<$($texts.Count)>"; $texts.Add($_.Groups[1].Value.Replace("''", "'")) }
    }
    $piece = '(?:<\d+>|QUOTENAME\(d\.name\)|CONVERT\(nvarchar\(36\), r\.group_id\))'
    foreach ($statement in ($code -replace '\b(BEGIN|END) (TRY|CATCH)\b', ';' -split ';' -match '\S').Trim()) {
        if ($statement -in 'EXEC sp_executesql @all_users', 'SET LOCK_TIMEOUT 30000') { continue }
        if ($statement -match '^DECLARE @now varchar\(20\) = CONVERT\(char\(19\), GETUTCDATE\(\), 126\) \+ <\d+>$') { continue }
        if ($statement -match '^EXEC sp_executesql <(\d+)>$') {
            Find-SqlChange $texts[$Matches[1]]
            continue
        }
        if ($statement -match '^DECLARE @all_users nvarchar\(max\) = <(\d+)>\s+\+ (REPLACE.*) \+ <(\d+)>$') {
            $around, $middle = ($texts[$Matches[1]] + $texts[$Matches[3]]), $Matches[2]
            $middle = $middle -replace '<(\d+)>', { "'$($texts[$_.Groups[1].Value])'" }
            if ($middle -ceq "REPLACE(REPLACE(REPLACE(ISNULL(@users, ''), '&lt;', '<'), '&gt;', '>'), '&amp;', '&')") {
                Find-SqlChange $around
                continue
            }
        }
        if ($statement -match "(?s)^DECLARE @users nvarchar\(max\) = \(SELECT ($piece(?:\s+\+ $piece)*)(\s+FROM .*)FOR XML PATH\(<(\d+)>\)\)$" -and
            -not $texts[$Matches[3]]) {
            $pieces, $statement = ($Matches[1] -split '\s+\+ '), "SELECT 1$($Matches[2])"
            Find-SqlChange ('SELECT 1' + -join ($pieces -replace '^\w.*', 'x' -replace '^<(\d+)>$', { $texts[$_.Groups[1].Value] }))
        }
        if ($statement -notmatch '^SELECT ' -or $statement -match "\b($words)\b|@(all_)?users") { "sends a statement that may change something: $statement" }
    }
}

function Find-CommandChange([CommandAst]$Command) {
    $name = $Command.GetCommandName()
    $arguments = @($Command.CommandElements | Select-Object -Skip 1)
    $parameters = @($arguments | Where-Object { $_ -is [CommandParameterAst] } | ForEach-Object ParameterName)
    $blocks = @($arguments | Where-Object { $_ -is [ScriptBlockExpressionAst] })
    if (-not $name) {
        # The one place that runs a block: it gets only blocks that stand in the script, see Read-Part below.
        if ($Command.Extent.Text -ne '& $Command 2>&1') { 'runs what it computes' }
        return
    }
    # On another node it runs only itself, so the proof holds there too.
    if ($Command.Extent.Text -match '^Invoke-Command -ComputerName \$node\.Name -FilePath \$PSCommandPath -ErrorAction Stop\W+-ArgumentList \$Folder, @\{ (Services = \$clustered; Drives = \$drives|IsSecondVisit = \$true; Folders = \$tempdb) \}$') { return }
    if ($Command.Extent.Text -ceq 'Invoke-Command -ComputerName $ComputerName -FilePath $PSCommandPath -ErrorAction Stop -ArgumentList $Folder, @{ IsFirst = $true }') { return }
    if ($Command.Extent.Text -ceq 'Get-ChildItem -LiteralPath $path -Filter *.dtsx -Recurse -ErrorAction Stop') { return }
    # Here -Force only shows archived certificates.
    if ($Command.Extent.Text -ceq 'Get-ChildItem -Path Cert:\LocalMachine\My -Force -ErrorAction Stop') { return }
    if ($name -notin $Reads + $Computes + $OwnFunctions + 'New-Item', 'New-Object') { 'runs a command that is not listed' }
    if ($Command.InvocationOperator -ne 'Unknown') { 'runs a command in an unusual way' }
    if ($arguments | Where-Object { $_.Splatted }) { 'has arguments that cannot be seen' }
    if ($parameters | Where-Object { $_ -notin $Allowed }) { 'has a parameter that is not listed' }
    switch ($name) {
        Read-Part { if ($arguments.Count -ne 2 -or $blocks.Count -ne 1) { 'runs what it computes' } }
        { $_ -in 'ForEach-Object', 'Where-Object' } { if ($arguments.Count -ne 1 -or $blocks.Count -ne 1) { 'may call a method by its name' } }
        Select-Text { if ($Command.Extent.Text -match '\*') { 'copies settings whose names do not stand here' } }
        New-Object {
            if ("$($arguments[1])" -eq 'System.Data.SqlClient.SqlDataAdapter') { if ("$($arguments[3])" -notmatch '^\$Text,') { 'sends another query' } }
            elseif ("$($arguments[1])" -notin 'System.DirectoryServices.DirectorySearcher', 'System.Data.DataSet') { 'makes an object that is not listed' }
        }
        New-Item { if ("$parameters" -ne 'ItemType Path Value' -or "$($arguments[1])" -ne 'File') { 'creates something else than a new file' } }
    }
}
