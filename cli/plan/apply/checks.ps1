# ---- Checks ------------------------------------------------------------------

function Compare-Version([string]$Target, [string]$Current, [string]$Source, [string]$Expected) {
    # The target of a failover must run the version that has the databases now, or the one that the plan upgrades them to.
    if ($Target -in $Current, $Expected) { return $Expected }
    $Run.Details = 'A failover to a newer version upgrades the databases, which cannot be rolled back. An older version cannot open them.'
    "$Target, while $Source runs $Current"
}

function Read-SsisWarning([string]$Name) {
    # SSIS starts even if it cannot use its configuration file. It only logs event 272, 273 or 274
    # after event 256 (starting).
    Invoke-OnNode (Find-Host $Name) {
        $last = Get-WinEvent -FilterHashtable @{ LogName = 'Application'; Id = 256, 272, 273, 274 } -ErrorAction SilentlyContinue |
            Where-Object { $_.ProviderName -like 'SQLISService*' } | Select-Object -First 1
        if ($last -and $last.Id -ne 256) { "event $($last.Id)" }
    }
}
