# ---- Pending restarts --------------------------------------------------------

function Read-PendingRestart([string]$Node) {
    $keys = 'Component Based Servicing\RebootPending', 'WindowsUpdate\Auto Update\RebootRequired'
    try { $found = $keys | Where-Object { Read-Folder $Node "HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\$_" } }
    catch { $Run.Notes += "Not checked: whether $Node has a pending restart. It does not answer PowerShell remoting." }
    if ($found) { $Run.Notes += "$Node has a pending restart."; 'pending' }
}
