# tests/sql-server/check.ps1, against the mock.
function Assert-Check([int] $Exit, [string] $Says, [string] $Faults, [hashtable] $Options = @{}) {
    $env:CALLBOARD_SQL_FAULTS = $Faults
    $said = & "$env:TESTS/../sql-server/check.ps1" -Instance N1, N2 -Program $env:CALLBOARD_PROGRAM @Options | Out-String -Width 9999
    if ($LASTEXITCODE -ne $Exit -or $said -notmatch $Says) { throw "expected $Exit and '$Says', found ${LASTEXITCODE}: $said" }
}

Open-Cluster 'check.state'
Assert-Check 0 '(?s)^PASS  N1.*PASS  N2.*PASS  import' '' @{ Folder = 'kept' }
Assert-Same (Test-Path kept/results/N1.txt, kept/results/N2.txt, kept/imported/estate.toml) 'True True True'
Assert-Same (Find-Command 'check.state') ''

# The sample plans use each view and function that a plan can ask, with the names of this cluster.
$queries = & "$env:TESTS/../sql-server/check.ps1" -Instance N1 -Program $env:CALLBOARD_PROGRAM -Verbose 4>&1 | Out-String -Width 9999
$sources = 'plan/src/commands/reads.rs', 'plan/src/commands/rights.rs', 'text/src/tsql.rs', 'plan/apply/sql.ps1' | ForEach-Object { [IO.File]::ReadAllText("$env:TESTS/../../cli/$_") }
$names = [regex]::Matches("$sources", 'sys\.\w+|[A-Z_]{8,}(?=\()').Value | Where-Object { $_ -ne 'SUSER_SNAME' } | Select-Object -Unique
Assert-Same ($names | Where-Object { -not $queries.Contains($_) }) ''
Assert-Same ($queries.Contains("N'Orders AG'"), $queries.Contains("N'Sales'")) 'True False'

Assert-Check 1 '(?s)PASS  N1.*FAIL  N2: .*NOT_READ for the part job' 'N2=no-msdb'
Assert-Check 0 'PASS  N2' 'N2=no-msdb' @{ AllowNotRead = 'job', 'log-backup', 'log-rate' }
Assert-Check 1 '(?s)FAIL  N1: error 18456.*PASS  N2' 'N1=no-login'
Set-Content own.ps1 "throw 'It is only parsed.'; Read-Sql N1 'SELECT no_such_column FROM sys.databases'"
Assert-Check 1 'FAIL  N1: error 207.*no_such_column' '' @{ Script = 'own.ps1' }
