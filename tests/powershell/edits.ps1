# Edits of an imported lived-in cluster, from the plan to the next export.
. $env:TESTS/fixes.ps1

function Import-LivedIn([string] $Name) {
    $packed = [IO.File]::OpenRead("$env:TESTS/../tables/lived-in/$Name.json.gz")
    $reader = [IO.StreamReader]::new([IO.Compression.GZipStream]::new($packed, [IO.Compression.CompressionMode]::Decompress))
    try { Set-Content "$Name.json" $reader.ReadToEnd() } finally { $reader.Dispose() }

    $env:CALLBOARD_CLUSTER = "$Name.json"
    Open-Cluster "$Name.state"
    Invoke-Callboard import --collector -o collect.ps1
    Export-Cluster before
    Invoke-Callboard import before -o estate
    Get-Content -Raw estate/estate.toml
}

# Runs the plan to its end, and returns the objects and keys in which the next export differs from the first.
function Complete-Edit([string] $Desired, [scriptblock] $Person = {}) {
    Set-Content estate/desired.toml $Desired
    Invoke-Callboard plan estate/estate.toml estate/desired.toml -o plan.json
    Invoke-Callboard apply plan.json --backend script

    $options = @{ Json = $true }
    if ((Get-Command ./apply.ps1).Parameters.ContainsKey('RunSql')) { $options.RunSql = $true }
    $result, $task = (./apply.ps1 @options | ConvertFrom-Json), ''
    while ($result.exit -eq 3010 -and $result.message -ne $task) {
        $task = $result.message
        $null = & $Person $task
        $result = ./apply.ps1 @options -Done | ConvertFrom-Json
    }
    if ($result.message -notmatch '^DONE') { throw $result.message }

    Export-Cluster after
    (& $env:CALLBOARD_PROGRAM diff before after --format json 2>$null | ConvertFrom-Json).settings | ForEach-Object { "$($_.object): $($_.key)" }
}

function Test-RetiredReplica {
    $tables = (Import-LivedIn shop) -split '(?m)^(?=\[(?!\[node\.))' -notmatch 'name = "SHOPRPT|^\[\[server-object'
    $found = Complete-Edit (-join $tables -replace ', "[^"]*SHOPRPT[^"]*"|"SHOPRPT", ')

    Assert-Same (Get-ClusterNode) 'SHOP1 SHOP2'
    Assert-Same ($found -notmatch 'SHOPRPT|^server-object|: nodes$|: read-only-routing-list$') ''
    Assert-Same ((Get-Content -Raw apply.ps1) -match 'Build mart.*SHOP1') 'False'
}

function Test-NewServiceAccount {
    $found = Complete-Edit ((Import-LivedIn fci) -replace 'svc-sql', 'svc-new') {
        param([string] $Task)
        if ($Task -match 'owns (SQL Server \((\w+)\)), and let its service log on as (.*?)\. ') {
            $service, $account = "MSSQL`$$($Matches[2])", [pscredential]::new($Matches[3], [securestring]::new())
            Set-Service $service -Credential $account
        }
    }

    Assert-Same (Get-Service 'MSSQL$SAP' -ComputerName NODE2).UserName 'CORP\svc-new'
    # The cluster notes the node on which somebody has started a role.
    Assert-Same ($found -notmatch 'account svc-(sql|new)|: (service-account|default-owner)$') ''
}
