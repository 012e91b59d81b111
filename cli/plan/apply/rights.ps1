# ---- Rights in folders -------------------------------------------------------

$RightMasks = [ordered]@{ F = 0xF01FF; M = 0x301BF; 'RX,W' = 0x201BF; RX = 0x200A9; 'R,W' = 0x2019F; R = 0x20089; 'RD,W' = 0x117; RD = 0x1; W = 0x116 }

function Get-Letters([int]$Bits) {
    # Names an access mask as callboard does when it imports one. The right to create files counts as Write.
    if ($Bits -band 0x10000000) { $Bits = $Bits -bor $RightMasks.F }      # GENERIC_ALL
    if ($Bits -band 0x40000000) { $Bits = $Bits -bor $RightMasks.W }      # GENERIC_WRITE
    if ($Bits -lt 0) { $Bits = $Bits -bor $RightMasks.R }                 # GENERIC_READ

    if (($Bits -band $RightMasks.F) -eq $RightMasks.F) { return 'F' }
    if ((($Bits -bor 0x20) -band $RightMasks.M) -eq $RightMasks.M) { return 'M' }      # with or without Execute
    $letters = @('RX', 'R', 'RD' | Where-Object { ($Bits -band $RightMasks[$_]) -eq $RightMasks[$_] } | Select-Object -First 1)
    if ($Bits -band 0x2) { $letters += 'W' }
    $letters -join ','
}

function Get-RightSpelling([string]$Letters) {
    # Read lets an account list the folder too, so a plan that is made from an export calls it RX.
    $Letters
    $Letters -replace '^R\b', 'RX'
}

function Get-RightBits([string]$Node, [string]$Path, [string]$Account) {
    # Two masks: what is granted here, and what is inherited. An inherit-only entry is no right in this folder.
    Invoke-OnNode $Node {
        param($Path, $Account, $Sid)
        $bits = 0, 0
        foreach ($rule in (Get-Acl -LiteralPath $Path).Access) {
            if ([string]$rule.AccessControlType -ne 'Allow' -or [string]$rule.PropagationFlags -match 'InheritOnly') { continue }
            $who = $rule.IdentityReference
            $id = try { $who.Translate([System.Security.Principal.SecurityIdentifier]) } catch { $who }
            if ("$id" -eq $Sid -or "\$who".EndsWith("\$Account", 'OrdinalIgnoreCase')) {
                $at = [int][bool]$rule.IsInherited; $bits[$at] = $bits[$at] -bor [int]$rule.FileSystemRights
            }
        }
        $bits
    } $Path, $Account, (Get-Sid $Node $Account)
}

function Read-Right([string]$Node, [string]$Path, [string]$Account, [string[]]$Planned) {
    # In the letters of icacls. Inherited rights count if the plan's estate has them, as an imported one does.
    if (-not (Read-Folder $Node $Path)) { return }
    $own, $inheritedBits = Get-RightBits $Node $Path $Account
    $inherited = [int]$RightMasks["$(Get-Letters $inheritedBits)"]
    $first, $last = $Planned[0, -1] | ForEach-Object { [int]$RightMasks[$_] }
    if (-not $Undo -and ($first -band $inherited -band -bnot $last)) {
        Stop-Run 3 "$Account inherits the right $(Get-Letters $inherited) in $Path, and would keep it. Change it in the folder that grants it, then make a new plan."
    }
    $letters = Get-Letters $(if ($inherited -band -bnot $first) { $own } else { $own -bor $inheritedBits })
    Select-Planned $Planned (Get-RightSpelling $letters)
}

function Read-Access([string]$Node, [string]$Path, [string]$Account) {
    if (-not (Read-Folder $Node $Path)) { return }
    $own = (Get-RightBits $Node $Path $Account)[0]
    if ((Get-Letters $own) -in 'F', 'M') { 'present' }
}

function Save-OldRight([string]$Node, [string]$Path, [string]$Account, [string]$Key) {
    # The plan knows the old right only roughly. Records it for the rollback, or says that the rollback will differ.
    $own = (Get-RightBits $Node $Path $Account)[0] -band -bnot 0x100000      # without Synchronize
    $restored = Get-Letters $own
    if ($Plan.HasWork) { $Progress.Marks[$Key] = $restored -replace '^$', 'none'; Save-Mark }
    else { $restored = (Get-RightSpelling $restored)[-1] }
    if ($own -eq [int]$RightMasks[$restored]) { return }
    $Run.Notes += "$Account had the access mask 0x$($own.ToString('X')) in $Path. A rollback restores only the nearest basic permission."
}

function Set-Right([string]$Node, [string]$Path, [string]$Account, [string]$Letters) {
    if ("$Path$Account" -match '["*?]') { throw 'icacls cannot take a name with a quotation mark or a wildcard.' }
    $key = "right $($Run.Current.Id)/$([Uri]::EscapeDataString("$Path $Account"))"
    $recorded = if ($Undo -and $Plan.HasWork) { $Progress.Marks[$key] }
    if ($recorded) { $Letters = $recorded -replace '^none$' }
    if (-not $Undo) { Save-OldRight $Node $Path $Account $key }

    $who = if (Get-BuiltInSid $Account) { "*$(Get-BuiltInSid $Account)" } else { $Account }
    $icacls = { param($Path, $Option, $Who) $answer = icacls.exe $Path $Option $Who; if ($LASTEXITCODE -ne 0) { throw "icacls: $answer" } }
    # (OI)(CI): the right also holds for the files and folders inside.
    $grant = $Path, '/grant:r', "${who}:(OI)(CI)($Letters)"
    if ($Letters) { Invoke-OnNode $Node $icacls $grant }
    $own, $inherited = Get-RightBits $Node $Path $Account | ForEach-Object { "$(Get-Letters $_)" }
    # /grant:r leaves entries with other flags, such as "this folder only". An undo leaves no copy of an inherited right.
    $copy = $Undo -and -not $recorded -and (Get-RightSpelling $inherited) -contains $Letters
    if ($Letters -and $own -eq $Letters -and -not $copy) { return }
    Invoke-OnNode $Node $icacls $Path, '/remove:g', $who
    if ($Letters -and -not $copy) { Invoke-OnNode $Node $icacls $grant }
}
