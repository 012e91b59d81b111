# Times the change script's package copy on real files, beside Copy-Item and Get-FileHash, and measures its memory.
#   pwsh -File benches/package-copy.ps1                         each node is a PowerShell process
#   .ci/wine-nodes pwsh -File benches/package-copy.ps1 -Wine    each node is the Windows build under Wine
param([switch]$Wine, [int]$Rounds = 3, [int[]]$Megabytes = (100, 400))
$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/../tests/powershell/nodes/real-remoting.ps1"
. "$PSScriptRoot/../tests/powershell/nodes/script-parts.ps1"

function New-Package([string]$Path, [int]$Count, [int]$Kilobytes) {
    Invoke-OnNode N1 {
        param($Path, $Count, $Kilobytes)
        $block = [byte[]]::new(100KB)
        foreach ($number in 1..$Count) {
            [Random]::new($number).NextBytes($block)
            $stream = (New-Item -ItemType File -Path "$Path\$number.dtsx" -Force).OpenWrite()
            1..($Kilobytes / 100) | ForEach-Object { $stream.Write($block, 0, $block.Length) }
            $stream.Dispose()
        }
    } $Path, $Count, $Kilobytes
}

function Remove-Folder([string]$Node, [string]$Path) { Invoke-OnNode $Node { Remove-Item -LiteralPath $args[0] -Recurse } $Path }

function Measure-Baseline {
    (Measure-Command { Invoke-OnNode N1 { Copy-Item D:\old D:\new -Recurse; $null = Get-ChildItem D:\new | Get-FileHash } }).TotalSeconds
    Remove-Folder N1 D:\new
}

function Measure-Copy([string]$Node, [int]$Count) {
    # Returns the seconds of the copy, and of the comparison before SSIS starts.
    Reset-Run
    $from = Find-PackageFolder N1 D:\old
    $to = Find-PackageFolder $Node D:\new
    $null = New-Folder $Node D:\new
    (Measure-Command { Copy-Package $from $to }).TotalSeconds
    (Measure-Command { Sync-Package $from $to 1 }).TotalSeconds
    if ($Run.Notes -or (Measure-Package $to) -ne $Count) { throw "The copy is incomplete. $($Run.Notes)" }
    Remove-Folder $Node D:\new
}

function Get-Median([double[]]$Values) { @($Values | Sort-Object)[($Values.Count - 1) -shr 1] }

$scratch = [IO.Directory]::CreateTempSubdirectory().FullName
try {
    $env:COMPUTERNAME = 'SCRIPT'
    $RealNodes = @{ N1 = $null; N2 = $null }
    1, 2 | ForEach-Object { $RealNodes["N$_"] = if ($Wine) { New-RealNode "N$_" -Wine $_ } else { New-RealNode "N$_" -Folder $scratch } }
    Reset-Run

    New-Package D:\old 500 200
    $null = Measure-Baseline      # loads the cmdlets
    foreach ($way in @{ Name = 'on one node'; Node = 'N1' }, @{ Name = 'between two nodes'; Node = 'N2' }) {
        $runs = foreach ($round in 1..$Rounds) {
            $baseline = Measure-Baseline
            $copy, $sync = Measure-Copy $way.Node 500
            @{ Seconds = $copy; Ratio = $copy / $baseline; WithSync = ($copy + $sync) / $baseline }
        }
        '500 packages of 200 KB {0}: {1:F1} s, {2:F1} times Copy-Item and Get-FileHash; {3:F1} times with the last comparison' -f
        $way.Name, (Get-Median $runs.Seconds), (Get-Median $runs.Ratio), (Get-Median $runs.WithSync)
    }
    Remove-Folder N1 D:\old

    $peak = { [int]([Diagnostics.Process]::GetCurrentProcess().PeakWorkingSet64 / 1MB) }
    foreach ($size in $Megabytes) {
        New-Package D:\old 1 ($size * 1000)
        $null = (Measure-Copy N1 1), (Measure-Copy N2 1)
        "Peak memory after a file of $size MB: script $(& $peak) MB, source $(Invoke-OnNode N1 $peak) MB, target $(Invoke-OnNode N2 $peak) MB"
        Remove-Folder N1 D:\old
    }
}
finally { [IO.Directory]::Delete($scratch, $true) }
