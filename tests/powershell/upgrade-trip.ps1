# Upgrades a failover cluster instance node by node, and asks the gate on the way. It needs round-trip.ps1.

function Export-Cluster([string] $Name) { $null = ./collect.ps1 -Folder (New-Item -ItemType Directory $Name).FullName }

function Assert-Gate([string] $Name, [string] $Pattern) {
    $hash = (Get-Content -Raw plan.json | ConvertFrom-Json).hash
    $said = & $env:CALLBOARD_PROGRAM gate plan.json --approved $hash --current $Name @args 2>&1 | Out-String
    if ($said -cnotmatch $Pattern) { throw "${Name}: $said" }
}

function Assert-Script([int] $Exit, [string] $Pattern) {
    $result = ./apply.ps1 -RunSql -Json | ConvertFrom-Json
    if ($result.exit -ne $Exit -or $result.message -notmatch $Pattern) { throw "$($result.exit): $($result.message)" }
}

function Install-Release([string] $Node) { Invoke-Command $Node { setup.exe /ACTION=Upgrade /INSTANCENAME=MSSQLSERVER /RELEASE=2022 } }

$null = Invoke-Callboard import --collector -o collect.ps1
Export-Cluster start
$null = Invoke-Callboard import start -o prod
Set-Content prod/new.toml ((Get-Content -Raw prod/estate.toml) -replace 'sql-server = "2019"', 'sql-server = "2022"')
$null = Invoke-Callboard plan prod/estate.toml prod/new.toml -o plan.json
$null = Invoke-Callboard apply plan.json --backend script

Install-Release ERP2
Export-Cluster halfway
Assert-Gate halfway '^GO .* step 2 of 3'

$halfway = Get-Content -Raw halfway/*.json
Set-Content no-build.json ($halfway -replace '"16\.0[\d.]*"', '""')
Assert-Gate no-build.json '(?s)^No go.*lacks facts'
Assert-Gate no-build.json '(?s)^GO .* step 2 of 3.*step 1, which the export cannot show' '--unchecked'
Set-Content no-folder.json ($halfway -replace '("ERP2".*"MissingFolders":)""', '$1"D:\\TempDB\\"')
Assert-Gate no-folder.json '(?s)^No go.*[Ss]tep 2.*tempdb folder'

Invoke-Command ERP2 { Set-Service MSSQLSERVER -StartupType Disabled }
Assert-Script 3 'disabled'
Invoke-Command ERP2 { Set-Service MSSQLSERVER -StartupType Manual }
Assert-Script 3010 'point of no return'

Install-Release ERP1
Assert-Script 0 '^DONE'
Export-Cluster end
Assert-Gate end '^GO .* nothing is left'
