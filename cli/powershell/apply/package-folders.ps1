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
    # SSIS is stopped by now, and must not wait for a lost node.
    $lost = @(Get-ClusterNode | Where-Object { "$($_.State)" -eq 'Down' } | ForEach-Object { $_.Name })
    foreach ($store in $From | Where-Object { $lost -contains $_.Node }) {
        $Run.Notes += "Not checked: whether $($store.Name) has packages that $($To.Path) lacks. The node is down."
    }
    $full = @($From | Where-Object { $lost -notcontains $_.Node -and (Measure-Package $_) } | ForEach-Object { $_.Name })
    if ($full) { "none, although there are some in $($full -join ' and ')" } else { 'copied' }
}
