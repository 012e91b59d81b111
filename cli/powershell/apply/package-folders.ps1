# ---- Package folders ---------------------------------------------------------

function Find-PackageFolder([string]$Node, [string]$Path, [switch]$MayBeAbsent) {
    @{ Node = $Node; Path = $Path; MayBeAbsent = [bool]$MayBeAbsent; Name = "$Path on $Node" }
}

function Measure-Package([hashtable]$Store) {
    if (-not (Read-Folder $Store.Node $Store.Path)) { return 0 }
    Invoke-OnNode $Store.Node { param($Path) @(Get-ChildItem -LiteralPath $Path -Filter *.dtsx -Recurse -File -Force -ErrorAction Stop).Count } $Store.Path
}

function Read-Arrival([hashtable[]]$From, [hashtable]$To) {
    if (Measure-Package $To) { return 'copied' }
    $full = @($From | Where-Object { Measure-Package $_ } | ForEach-Object { $_.Name })
    if ($full) { "none, although there are some in $($full -join ' and ')" } else { 'copied' }
}
