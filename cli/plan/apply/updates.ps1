# ---- Updates -----------------------------------------------------------------

function Read-Update([string]$Node, [string]$Id) {
    # Windows lists an update before its restart. Those of SQL Server are among the programs, not the hotfixes.
    $isProgram = Read-Folder $Node "HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Uninstall\$Id"
    $listed = $isProgram -or (Invoke-OnNode $Node { param($Id) [bool](Get-HotFix | Where-Object { $_.HotFixID -eq $Id }) } $Id)
    if ($Plan.ChecksBuilds -and $isProgram) { $listed = Test-Build $Node $Id }
    if ($Plan.ChecksBuilds -and -not $isProgram) { $Progress.Marks.Remove("build $((Get-UpdateStep $Node).Id)") }

    if ($Undo) { $listed = ((Read-Node $Node) -eq 'Paused' -and (Read-PendingRestart $Node)) -or $listed }
    if ($listed -and ($Undo -or -not (Read-PendingRestart $Node))) { 'done' }
}

function Read-Restart([string]$Node, [string]$Since) {
    # A restart does not show that anything was installed, so the step also has a Signoff.
    $restarted = Invoke-OnNode $Node { param($Since) (Get-CimInstance -ClassName Win32_OperatingSystem).LastBootUpTime -gt [datetime]$Since } $Since
    if ($restarted -and ($Undo -or -not (Read-PendingRestart $Node))) { 'done' }
}
