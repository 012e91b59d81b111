# ---- Pending restarts --------------------------------------------------------

function Read-PendingRestart([string]$Node, [switch]$IsQuiet) {
    try {
        $found = Invoke-OnNode $Node {
            'Component Based Servicing\RebootPending', 'WindowsUpdate\Auto Update\RebootRequired' |
                Where-Object { Test-Path "HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\$_" }
            $n = 0      # Every second entry is a target.
            (Get-ItemProperty 'HKLM:\SYSTEM\CurrentControlSet\Control\Session Manager' -ErrorAction Ignore).PendingFileRenameOperations |
                Where-Object { $n++ % 2 -and $_ -match '\\(Microsoft SQL Server\\|MSSQL\d+[_.])' }
        }
    }
    catch { $Run.Notes += "Not checked: whether $Node has a pending restart. It does not answer PowerShell remoting." }
    if ($found -and -not $IsQuiet) { $Run.Notes += "$Node has a pending restart. Restart it first, once its roles run on another node." }
    if ($found) { 'pending' }
}

function Find-RestartFault([hashtable]$Target) {
    $node = $Target.Node
    $key = "restart of $node"
    if (-not $Run.Readings.ContainsKey($key) -and (Find-Node $node)) { $Run.Readings[$key] = Read-PendingRestart $node -IsQuiet }
    if (-not $Run.Readings[$key]) { return }
    $bypass = "Or:               to go on without that restart, move the role yourself, and then continue. $($Target.Command)"
    (New-Fault "$node has a pending restart" "restart $node first") + @{ IsRestart = $true; EndsWithRestart = $true; Bypass = $bypass }
}

function Show-PendingRestart([string]$Node) {
    # For a node that is resumed, or becomes an automatic partner. That is still better than having no partner.
    if ([string](Find-Node $Node).State -notin 'Up', 'Paused' -or -not (Read-PendingRestart $Node -IsQuiet)) { return }
    $Run.Notes += "Warning:          $Node has a pending restart. Restart it before a role fails over to it."
}

function Show-ResumedNode([hashtable]$s) {
    if ($s.Kind -eq $(if ($Undo) { 'Drain' } else { 'Resume' })) { Show-PendingRestart $s.Node }
}
