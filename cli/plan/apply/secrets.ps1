# ---- Values that may hold a password -----------------------------------------

function Hide-Value([string]$What, [string]$Value) {
    $isSecret = $Changes | Where-Object { $_.IsSecret -and $_.What -ceq $What }
    if ($isSecret -and $Value -notin '', 'none') { 'not shown' } else { $Value }
}

function Hide-Quote([string]$Text) {
    # An error may quote any piece of a value, so each word that has such a piece becomes *.
    $secrets = "$($Changes | Where-Object { $_.IsSecret } | ForEach-Object { $_.From, $_.To, $_.Setting.Now })".ToLower()
    @(foreach ($word in -split $Text) {
            if ($word.ToLower() -split '\W+' | Where-Object { $_ -and $secrets.Contains($_) }) { '*' } else { $word }
        }) -join ' '
}

function Hide-Difference {
    # The value that was found may be a password that the plan does not know.
    foreach ($d in $Result.differences) { foreach ($key in 'expected', 'found') { $d[$key] = Hide-Value $d.setting $d[$key] } }
}
