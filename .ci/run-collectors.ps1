# Runs both collectors on this computer, in the PowerShell that runs this, and lets callboard read their files.
# The computer needs no cluster and no domain: what a collector cannot read, it must list, and go on.
param([Parameter(Mandatory)][string]$Program)

function Invoke-Callboard([int[]]$Exits) {
    & $Program @args | Out-Null
    if ($LASTEXITCODE -notin $Exits) { throw "callboard $args ended with $LASTEXITCODE" }
}

function Invoke-Collector([string]$Script, [hashtable]$Switches) {
    $output = (New-Item -ItemType Directory -Path "$Script.out").FullName
    & $Script -Folder $output @Switches | Out-Host
    $files = @(Get-ChildItem $output -Filter *.json)
    if ($files.Count -ne 1) { throw "$Script wrote $($files.Count) files" }
    $null = Get-Content -Raw $files[0].FullName | ConvertFrom-Json -ErrorAction Stop
    $files[0].FullName
}

$folder = (New-Item -ItemType Directory -Path ([IO.Path]::GetTempPath()) -Name ([guid]::NewGuid())).FullName
Invoke-Callboard 0 import --collector -o "$folder/collect.ps1"
Invoke-Callboard 0 hop shipped:iis-to-sql-server --collector -o "$folder/collect-chain.ps1"
$collected = (Invoke-Collector "$folder/collect.ps1" @{}), (Invoke-Collector "$folder/collect-chain.ps1" @{ Only = 'Computer' })
# Without a cluster there may be nothing to import, which callboard must say, not crash on.
Invoke-Callboard (0, 1, 2) import $collected[0] -o "$folder/imported"
Remove-Item $folder -Recurse
"The collectors ran in PowerShell $($PSVersionTable.PSVersion)."
exit 0
