# ---- Services ----------------------------------------------------------------

function Read-StartType([string]$Node, [string]$Service) { (Find-Service $Node $Service).StartMode -replace '^Auto$', 'Automatic' }

function Read-Instance([string]$Node, [string]$Instance) {
    if ((Find-Node $Node) -and (Find-Service $Node ($Instance -replace '^(?!MSSQLSERVER$)', 'MSSQL$$'))) { 'present' }
}

function Read-Account([string]$Node, [string]$Service, [string[]]$Planned) {
    $name = (Find-Service $Node $Service).StartName
    if (-not $name) { return }
    $sid = Get-Sid $Node $name
    @($Planned | Where-Object { $_ -ne 'none' -and (Test-Same (Get-Sid $Node $_) $sid) }) + $name | Select-Object -First 1
}

function Set-StartType([string]$Node, [string]$Service, [string]$To) {
    Invoke-OnNode $Node { param($Service, $To) Set-Service -Name $Service -StartupType $To } $Service, $To
}

function Read-Service([string]$Node, [string]$Service, [string[]]$Resources) {
    # Does the service run on its own? Not if the cluster runs it on this node, as a resource.
    foreach ($resource in $Resources) { if (Test-Same (Find-Host $resource) $Node) { return 'stopped' } }
    if ((Wait-Settled $Service { (Find-Service $Node $Service).State }) -in '', 'Stopped') { 'stopped' } else { 'running' }
}

function Set-ServiceState([string]$Node, [string]$Service, [string]$To) {
    Invoke-OnNode $Node {
        param($Service, $To)
        $found = Get-Service | Where-Object { [string]::Equals($_.Name, $Service, 'OrdinalIgnoreCase') }
        if ($To -eq 'running') { $found | Start-Service } else { $found | Stop-Service }
    } $Service, $To
}
