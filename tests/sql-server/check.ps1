<#
.SYNOPSIS
Runs callboard's read-only T-SQL against the SQL Server instances that you name. It changes nothing.

.DESCRIPTION
On each instance it runs the query of "callboard import --query", and every query of apply.ps1 that has a fixed text. It takes
those from the scripts of sample plans, and puts in the names of an availability group of the instance, if there is one.
It exits with 1 if a query fails, or if the import query reports NOT_READ for a part that -AllowNotRead does not list.
With -Folder, it also fails if "callboard import" does not understand a row, or loses a replica.

.EXAMPLE
.\check.ps1 -Instance SQL1, SQL2\SALES -Program C:\Tools\callboard.exe
#>
#Requires -Version 4.0
param(
    [Parameter(Mandatory = $true)][string[]]$Instance,
    [string]$Program = 'callboard',
    # A SQL login. Without it, the script connects as your Windows account.
    [pscredential]$Credential,
    # Parts of the import query for which the account lacks the rights, such as job or linked-server.
    [string[]]$AllowNotRead = @(),
    # Change scripts of your own plans, whose queries are run too. The scripts themselves are only parsed.
    [string[]]$Script = @(),
    # A folder in which to keep the results of the import query, and their import. The instances must be of one cluster.
    [string]$Folder
)
$ErrorActionPreference = 'Stop'
# The sample plans are for SQL Server 2019. A plan for an older major version has no query with these names.
$FirstVersions = @{ dm_hadr_automatic_seeding = 13; seeding_mode_desc = 13; db_failover = 13; dtc_support = 13; required_synchronized_secondaries_to_commit = 14 }

function Invoke-Callboard {
    # With Stop, Windows PowerShell takes a program's notes on standard error for a failure.
    $ErrorActionPreference = 'Continue'
    $said = & $Program @args
    if ($LASTEXITCODE -ne 0) { throw "callboard $args ended with ${LASTEXITCODE}: $said" }
}

function Get-ScriptQuery([string]$Path) {
    $tree = [Management.Automation.Language.Parser]::ParseFile((Resolve-Path -LiteralPath $Path).ProviderPath, [ref]$null, [ref]$null)
    foreach ($text in $tree.FindAll({ $args[0] -is [Management.Automation.Language.StringConstantExpressionAst] }, $true)) {
        if ($text.Value -cnotlike 'SELECT *') { continue }
        # The script writes other characters than ASCII as (Text '...').
        if ("$($text.Parent)" -like 'Text *') { [regex]::Unescape($text.Value) } else { $text.Value }
    }
}

function Invoke-Query([string]$Server, [string]$Text) {
    # The same client and calls as in apply.ps1.
    $builder = New-Object System.Data.SqlClient.SqlConnectionStringBuilder
    $builder['Data Source'] = $Server
    $builder['Initial Catalog'] = 'master'
    $builder['Encrypt'] = $true
    $builder['TrustServerCertificate'] = $true
    if ($Credential) { $builder['User ID'] = $Credential.UserName; $builder['Password'] = $Credential.GetNetworkCredential().Password }
    else { $builder['Integrated Security'] = $true }
    $connection = New-Object System.Data.SqlClient.SqlConnection $builder.ToString()
    try {
        $connection.Open()
        $command = $connection.CreateCommand()
        $command.CommandText = $Text
        $command.CommandTimeout = 600
        $results = New-Object System.Data.DataSet
        $null = (New-Object System.Data.SqlClient.SqlDataAdapter $command).Fill($results)
        $results.Tables | ForEach-Object { $_.Rows }
    }
    finally { $connection.Dispose() }
}

function Get-Reason($Record) {
    for ($inner = $Record.Exception; $inner; $inner = $inner.InnerException) {
        if ($inner.GetType().Name -eq 'SqlException') { return "error $($inner.Number): $($inner.Message)" }
    }
    $Record.Exception.Message
}

function Save-Result([string]$Server, $Rows) {
    $lines = foreach ($row in $Rows) {
        $cells = [ordered]@{}
        foreach ($column in $row.Table.Columns) { $cells[$column.ColumnName] = "$($row[$column])" }
        ConvertTo-Json -InputObject $cells -Compress
    }
    $null = New-Item -ItemType Directory -Path "$Folder/results" -Force
    Set-Content -LiteralPath "$Folder/results/$($Server -replace '\W', '_').txt" -Value '[', ($lines -join ",`n"), ']' -Encoding UTF8
}

function Test-Import {
    # callboard leaves out a group that has no Windows cluster, as in containers. The copy says that it has one.
    $null = New-Item -ItemType Directory -Path "$Folder/as-clustered" -Force
    $replicas = foreach ($file in Get-ChildItem -LiteralPath "$Folder/results") {
        $text = [IO.File]::ReadAllText($file.FullName) -replace '"cluster_type_desc":"\w+"', '"cluster_type_desc":"wsfc"'
        Set-Content -LiteralPath "$Folder/as-clustered/$($file.Name)" -Value $text -Encoding UTF8
        (ConvertFrom-Json $text) | Where-Object { $_.replica_server_name -and $_.is_distributed -ne 'True' } | ForEach-Object { $_.replica_server_name }
    }
    $ErrorActionPreference = 'Continue'
    $said = & $Program import "$Folder/as-clustered" --windows-server 2022 -o "$Folder/imported" --format json | Out-String
    Set-Content -LiteralPath "$Folder/import.json" -Value $said -Encoding UTF8
    if ($LASTEXITCODE -ne 0) { return "it ended with $LASTEXITCODE" }
    (ConvertFrom-Json $said).not_understood | ForEach-Object { "$($_.place): $($_.text)" }
    $imported = @(Get-Content -LiteralPath "$Folder/imported/estate.toml" -Encoding UTF8) -match '^replica-server-name' -replace '^.*?["''](.*?)["''].*', '$1'
    $replicas | Select-Object -Unique | Where-Object { $imported -notcontains $_ } | ForEach-Object { "the estate lacks the replica $_" }
}

function Test-ImportQuery([string]$Server, [string]$Query) {
    # Its CATCH blocks turn any error into NOT_READ, also one in the text of the query.
    $rows = @(Invoke-Query $Server $Query)
    if ($Folder) { Save-Result $Server $rows }
    if (-not ($rows | Where-Object { $_.fact -eq 'WAS_READ' })) { 'the import query has read nothing' }
    $rows | Where-Object { $_.fact -eq 'NOT_READ' -and ($_.fact_name -replace ':.*') -notin $AllowNotRead } | ForEach-Object { "the import query reports NOT_READ for the part $($_.fact_name)" }
}

function Set-RealName([string]$Server, [string[]]$Queries) {
    $real = Invoke-Query $Server ('SELECT TOP 1 g.name, r.replica_server_name, a.database_name FROM sys.availability_groups g ' +
        'JOIN sys.availability_replicas r ON r.group_id = g.group_id JOIN sys.availability_databases_cluster a ON a.group_id = g.group_id')
    if (-not $real) { Write-Warning "$Server has no availability group with a database, so most queries are only compiled."; return $Queries }
    $names = @{ Sales = $real.name; N1 = $real.replica_server_name; N2 = $real.replica_server_name; N3 = $real.replica_server_name; Orders = $real.database_name; Stock = $real.database_name }
    $literal = { param($Found) "N'$($names[$Found.Groups[1].Value].Replace("'", "''"))'" }
    $Queries | ForEach-Object { [regex]::Replace($_, "N'($($names.Keys -join '|'))'", $literal) }
}

$scratch = [IO.Directory]::CreateDirectory([IO.Path]::Combine([IO.Path]::GetTempPath(), [guid]::NewGuid())).FullName
try {
    Invoke-Callboard import --query -o "$scratch/query.sql"
    $importQuery = [IO.File]::ReadAllText("$scratch/query.sql")
    $samples = foreach ($start in 'none', 'plain') {
        Invoke-Callboard plan "$PSScriptRoot/$start.toml" "$PSScriptRoot/full.toml" --override 'never run' -o "$scratch/$start.json"
        Invoke-Callboard apply "$scratch/$start.json" --backend script -o "$scratch/$start"
        Get-ScriptQuery "$scratch/$start/apply.ps1"
    }
}
finally { [IO.Directory]::Delete($scratch, $true) }
$own = @($Script | ForEach-Object { Get-ScriptQuery $_ })

$exit = 0
foreach ($server in $Instance) {
    $queries = @()
    $failures = @(try {
            $version = (Invoke-Query $server "SELECT CONVERT(nvarchar(128), SERVERPROPERTY('ProductVersion')) AS version").version
            $tooNew = @($FirstVersions.Keys | Where-Object { $FirstVersions[$_] -gt ([version]$version).Major })
            $fitting = @($samples | Where-Object { $query = $_; -not ($tooNew | Where-Object { $query.Contains($_) }) })
            # apply.ps1 lists the jobs as not verified if it may not read them.
            if ($AllowNotRead -contains 'job') { $fitting = @($fitting -notlike '*msdb.dbo.sysjobs*') }
            $queries = @(@(Set-RealName $server $fitting) + $own | Select-Object -Unique)
            try { Test-ImportQuery $server $importQuery } catch { "the import query fails with $(Get-Reason $_)" }
            foreach ($query in $queries) {
                Write-Verbose "${server}: $query"
                try { $null = Invoke-Query $server $query } catch { "$(Get-Reason $_) The query: $query" }
            }
        }
        catch { Get-Reason $_ })
    if ($failures) { $exit = 1; $failures | ForEach-Object { "FAIL  ${server}: $_" } }
    else { "PASS  ${server}, version ${version}: the import query and $($queries.Count) queries of apply.ps1" }
}
if ($Folder) {
    $failures = @(try { Test-Import } catch { "$_" })
    if ($failures) { $exit = 1; $failures | ForEach-Object { "FAIL  import: $_" } } else { "PASS  import, kept in $Folder" }
}
exit $exit
