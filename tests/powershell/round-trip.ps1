# The way of docs/plan.md against the simulated cluster: collect, import, edit, plan, apply, collect again, gate, undo.
$ProgressPreference = 'SilentlyContinue'
$Root = $PWD.Path

function Invoke-Callboard {
    $said = & $env:CALLBOARD_PROGRAM @args 2>&1 | Out-String
    if ($LASTEXITCODE) { throw "callboard $args ends with ${LASTEXITCODE}: $said" }
    $said
}

# Runs the collector on each node, and imports its files into the folder of this name.
function Import-Cluster([string] $Name) {
    $exports, $here = (New-Item -ItemType Directory "$Name-exports").FullName, $env:COMPUTERNAME
    foreach ($node in (Get-ClusterNode).Name) {
        $env:COMPUTERNAME = $node
        $said = & "$Root/collect.ps1" -ThisNode -Folder $exports
        if ($said -match '^Not read') { throw "$said $(Get-Content $exports/* | Select-String Reason)" }
    }
    $env:COMPUTERNAME = $here
    Invoke-Callboard import $exports -o $Name
}

# Starts the cluster anew in a folder of its own, and writes the script for its imported estate with these replacements.
function New-Change([string] $Name, [string[]] $Replace, [string[]] $Options = 'start/wanted.toml') {
    Write-Host $Name
    $env:CALLBOARD_CLUSTER = "$Root/current.toml"
    if (-not (Test-Path "$Root/start")) {
        Open-Folder $Root; Open-Cluster
        $null = Invoke-Callboard import --collector -o collect.ps1
        $null = Import-Cluster start
    }
    Open-Folder (New-Item -ItemType Directory "$Root/$Name").FullName; Open-Cluster
    Copy-Item -Recurse "$Root/start" start
    $text = Get-Content -Raw start/estate.toml
    for ($at = 0; $at -lt $Replace.Count; $at += 2) {
        if ($text -cnotmatch $Replace[$at]) { throw "The estate has no $($Replace[$at]): $text" }
        $text = $text -creplace $Replace[$at], $Replace[$at + 1]
    }
    Set-Content start/wanted.toml $text
    $null = Invoke-Callboard plan start/estate.toml @Options -o plan.json
    $null = Invoke-Callboard apply plan.json --backend script
}

# Runs the script to its end. Each task of a person is done by the one block whose pattern fits it, with the groups of that.
function Complete-Change([hashtable] $Person = @{}, [switch] $Undo) {
    $result, $task = (./apply.ps1 -Json -Undo:$Undo | ConvertFrom-Json), ''
    while ($result.exit -eq 3010 -and $result.message -ne $task) {
        $task = $result.message
        $patterns = @($Person.Keys | Where-Object { $task.Split("`n")[1] -match $_ })
        if ($patterns.Count -ne 1) { throw "$($patterns.Count) people for: $task" }
        $null = $task.Split("`n")[1] -match $patterns[0]
        $null = & $Person[$patterns[0]] $Matches[1] $Matches[2] $Matches[3]
        $result = ./apply.ps1 -Json -Undo:$Undo -Done:($task -match 'with -Done') | ConvertFrom-Json
    }
    if ($result.exit -ne 0 -or $result.message -cnotmatch '^(UN)?DONE') { throw "$($result.exit): $($result.message)" }
}

function Assert-Go([string] $Name) {
    $null = Import-Cluster $Name
    $null = Invoke-Callboard gate plan.json --approved (Get-Content -Raw plan.json | ConvertFrom-Json).hash --current "$Name-exports"
}

# The gate says go to a new export, and no step is left between that and the estate.
function Assert-Arrived([string] $Name, [string] $Estate) {
    Assert-Go $Name
    # An export has the accounts that the cluster uses now, and no plan changes the domain.
    foreach ($file in "$Name/estate.toml", $Estate) {
        Set-Content "$file.compared.toml" ((Get-Content -Raw $file) -replace '(?m)^\[\[directory.account\]\]\n(.+\n)*')
    }
    $rest = Invoke-Callboard plan "$Name/estate.toml.compared.toml" "$Estate.compared.toml"
    if ($rest -notmatch '^NOTHING TO DO') { throw "$Name is not ${Estate}: $rest" }
}

function Test-RoundTrip([hashtable] $Person = @{}, [scriptblock] $Then = {}) {
    Complete-Change $Person
    . $Then
    Assert-Arrived end start/wanted.toml
    Complete-Change $Person -Undo
    Assert-Arrived back start/estate.toml
}
