# Runs table.ps1 on one kind of node. Fails if a row differs and is no known gap, or if a known gap has closed.
#   mock     needs the module of `callboard serve`, with the nodes N1 to N3
#   linux    this PowerShell, in a second process
#   wine     needs .ci/wine-nodes
#   windows  this computer through WinRM, also in Windows PowerShell 5.1. It needs administrator rights
param([Parameter(Mandatory)][ValidateSet('mock', 'linux', 'wine', 'windows')][string]$On, [string]$Only = '*')

# Users start scripts from a session that goes on after errors, so nothing here may be global.
& {
    $ErrorActionPreference = 'Stop'
    $ProgressPreference = 'SilentlyContinue'
    $id = "callboard-$([guid]::NewGuid().ToString('N').Substring(0, 6))"
    $root = "D:\$id"
    if ($On -ne 'windows') { $env:COMPUTERNAME = 'N1' }

    if ($On -eq 'mock') { Import-Module FailoverClusters }
    else {
        . "$PSScriptRoot/real-remoting.ps1"
        $scratch = (New-Item -ItemType Directory -Path ([IO.Path]::GetTempPath()) -Name $id).FullName
        if ($On -eq 'windows') { $root = $scratch } else { $null = New-PSDrive -Name D -PSProvider FileSystem -Root $scratch }
        $session = switch ($On) {
            'linux' { New-RealNode N2 -Folder $scratch }
            'wine' { New-RealNode N2 -Wine 2 }
            'windows' { Microsoft.PowerShell.Core\New-PSSession -ComputerName localhost }
        }
        $RealNodes = @{ N2 = $session; N3 = if ($On -eq 'wine') { New-RealNode N3 -Wine 1 } else { $session } }
    }
    . "$PSScriptRoot/script-parts.ps1"

    $gaps = (& "$PSScriptRoot/gaps.ps1")[$On]
    $tally = @{ Rows = 0; Held = 0; Gaps = @(); Faults = @() }

    function Row([string]$Title, [string]$Right, [scriptblock]$Trial) {
        # $Right is the exact answer, or "error: PATTERN". Each row has its own folder $d and registry key $k.
        if ($Title -notlike $Only) { return }
        $tally.Rows++
        $d = "$root\$($tally.Rows)"
        $k = "SOFTWARE\$id\$($tally.Rows)"
        Reset-Run
        $old = Find-PackageFolder N2 "$d\old"
        $new = Find-PackageFolder N2 "$d\new"
        $null = New-Folder N2 $d

        $found = try { "$(& $Trial)" } catch { "error: $_" -replace '\s+', ' ' }
        Unlock-File

        $holds = if ($Right -match '^error: (.*)') { $found -match "^error: .*($($Matches[1]))" } else { $found -ceq $Right }
        $gap = @($gaps.Keys | Where-Object { $Title -like $_ })
        if ($holds) { $tally.Held++ }
        elseif ($gap) { $tally.Gaps += $gap }
        else { $tally.Faults += "${Title}: expected '$Right', found '$found' $($Run.Notes) $($Run.Details)" }
    }

    try { . "$PSScriptRoot/table.ps1" }
    finally {
        if ($scratch) { Remove-Item -LiteralPath $scratch -Recurse -Force -ErrorAction Continue }
        if ($On -eq 'windows') { Remove-Item -LiteralPath "HKLM:\SOFTWARE\$id" -Recurse -ErrorAction Continue }
    }

    if ($Only -eq '*') { $tally.Faults += @($gaps.Keys | Where-Object { $tally.Gaps -notcontains $_ } | ForEach-Object { "${_}: this is no gap any more" }) }
    $tally.Faults | ForEach-Object { Write-Host $_ }
    Write-Host "${On}: $($tally.Held) of $($tally.Rows) rows hold, and $($tally.Gaps.Count) are known gaps."
    if ($tally.Faults -or -not $tally.Held) { throw "The table does not hold on $On." }
}
