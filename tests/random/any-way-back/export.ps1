# Plays a night on the mock, and exports the cluster before and after it, with the collector and with the query.
param([string] $Night, [string] $Survivor, [string] $Folder, [string[]] $Instances)
Import-Module ./modules/FailoverClusters

function Save-Result([string] $Instance) {
    $tables = Invoke-Sqlcmd -InputFile "$PWD/replicas.sql" -ServerInstance $Instance -OutputAs DataTables -ErrorAction SilentlyContinue
    $lines = foreach ($table in $tables) {
        $table.Columns.ColumnName -join "`t"
        foreach ($row in $table.Rows) { @($row.ItemArray | ForEach-Object { $_ -is [DBNull] ? 'NULL' : $_ -is [bool] ? [int] $_ : $_ }) -join "`t" }
        ''
    }
    if ($lines) { $lines | Set-Content "$PWD/query/$($Instance -replace '\\', '-').txt" }
}

# The mock takes a setting only through its cmdlet.
function Invoke-Step([string[]] $Words) {
    if ($Words -notcontains 'property=start-type') { return Invoke-CallboardStep -Words $Words }
    $named = ConvertFrom-StringData ($Words -like '*=*' -join "`n")
    Invoke-Command -ComputerName $named.node -ArgumentList $Words[1], $named.value { Set-Service -Name $args[0] -StartupType $args[1] }
}

if (-not (Test-Path "$PWD/before")) { ./collect.ps1 -All -Folder (New-Item -ItemType Directory "$PWD/before").FullName }
Start-Sleep 3600
foreach ($step in ConvertFrom-Json $Night -NoEnumerate | ForEach-Object { $_ }) {
    # The cluster may refuse an administrator's action, as it has in the simulation.
    try { Invoke-Step $step.words } catch { "refused: $($step.words): $_" }
}
Start-Sleep 1000

$env:COMPUTERNAME = $Survivor
$members = try { @(Get-ClusterNode -ErrorAction Stop | Where-Object State -in 'Up', 'Paused').Name } catch { @() }
$roles = try { Get-ClusterGroup -ErrorAction Stop | ForEach-Object { @{ name = $_.Name; state = "$($_.State)"; owner = "$($_.OwnerNode)" } } } catch { @() }
@{ members = @($members); roles = @($roles) } | ConvertTo-Json | Set-Content "$PWD/$Folder.state.json"
./collect.ps1 -All -Folder "$PWD/$Folder"
foreach ($instance in $Instances -split ',' -ne '') { Save-Result $instance }
