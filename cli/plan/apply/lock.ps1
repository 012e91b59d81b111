# ---- One run at a time -------------------------------------------------------

function Lock-Folder {
    # False if another run has the lock. The lock is the open file, so it ends with a killed process.
    # A folder that takes no file must not hold up a rollback.
    try { $path = Join-Path $Folder 'apply.lock'; $Run.Lock = [IO.File]::Create($path, 1, 'DeleteOnClose'); $true }
    catch { -not ($_.Exception.InnerException -is [IO.IOException] -and (Test-Path -LiteralPath $path)) }
}

function Write-Busy {
    # The log and the progress file belong to the other run.
    $Result.exit = 2
    $Result.message = 'NOT STARTED. Nothing was changed in this run. Another run in this folder has not ended: wait for it.'
    Say $Result.message -NoLog
}
