# ---- Files and folders -------------------------------------------------------

function New-Folder([string]$Node, [string]$Path) { Invoke-OnNode $Node { param($Path) New-Item -ItemType Directory -Path $Path } $Path }

function Remove-TextFile([string]$Node, [string]$Path) { Invoke-OnNode $Node { param($Path) Remove-Item -LiteralPath $Path } $Path }

function Remove-EmptyFolder([string]$Node, [string]$Path) {
    Invoke-OnNode $Node {
        param($Path)
        if (Get-ChildItem -LiteralPath $Path -Force) { throw "The folder $Path is not empty. Move its files away, or keep the folder." }
        Remove-Item -LiteralPath $Path
    } $Path
}

function Test-Package([string]$Node, [string]$Path) {
    # A folder that is not where the plan expects it may be elsewhere, with packages.
    if (-not $Node -or -not (Read-Folder $Node $Path)) { return $true }
    [bool](Invoke-OnNode $Node { param($Path) @(Get-ChildItem -LiteralPath $Path -Recurse -File -ErrorAction Stop).Count } $Path)
}

function Read-TextFile([string]$Node, [string]$Path) {
    # The beginning of the SHA-256 of its lines.
    if (-not (Read-Folder $Node $Path)) { return }
    $text = Invoke-OnNode $Node { param($Path) @(Get-Content -LiteralPath $Path -Encoding UTF8) -join "`n" } $Path
    $hash = [Security.Cryptography.SHA256]::Create().ComputeHash([Text.Encoding]::UTF8.GetBytes([string]$text))
    "content $([BitConverter]::ToString($hash, 0, 6) -replace '-')"
}

function Set-TextFile([string]$Node, [string]$Path, [string]$Encoding, [string[]]$Lines) {
    $parent = $Path -replace '\\[^\\]*$', '\'
    if (-not (Read-Folder $Node $parent)) { New-Folder $Node $parent }
    Invoke-OnNode $Node { param($Path, $Encoding, $Lines) Set-Content -LiteralPath $Path -Encoding $Encoding -Value $Lines } $Path, $Encoding, $Lines
}

$RightMasks = [ordered]@{ F = 0xF01FF; M = 0x301BF; 'RX,W' = 0x201BF; RX = 0x200A9; 'R,W' = 0x2019F; R = 0x20089; 'RD,W' = 0x117; RD = 0x1; W = 0x116 }

function Get-Letters([int]$Bits) { $RightMasks.Keys | Where-Object { ($Bits -band $RightMasks[$_]) -eq $RightMasks[$_] } | Select-Object -First 1 }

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
    $own, $inherited = Get-RightBits $Node $Path $Account
    $inherited = [int]$RightMasks["$(Get-Letters $inherited)"]
    $first, $last = $Planned[0, -1] | ForEach-Object { [int]$RightMasks[$_] }
    if (-not $Undo -and ($first -band $inherited -band -bnot $last)) {
        Stop-Run 3 "$Account inherits the right $(Get-Letters $inherited) in $Path, and would keep it. Change it in the folder that grants it, then make a new plan."
    }
    Get-Letters $(if ($inherited -band -bnot $first) { $own } else { $own -bor $inherited })
}

function Read-Access([string]$Node, [string]$Path, [string]$Account) {
    if (-not (Read-Folder $Node $Path)) { return }
    $own = (Get-RightBits $Node $Path $Account)[0]
    if ((Get-Letters $own) -in 'F', 'M') { 'present' }
}

function Set-Right([string]$Node, [string]$Path, [string]$Account, [string]$Letters) {
    if ("$Path$Account" -match '["*?]') { throw 'icacls cannot take a name with a quotation mark or a wildcard.' }
    $who = if (Get-BuiltInSid $Account) { "*$(Get-BuiltInSid $Account)" } else { $Account }
    $icacls = { param($Path, $Option, $Who) $answer = icacls.exe $Path $Option $Who; if ($LASTEXITCODE -ne 0) { throw "icacls: $answer" } }
    # (OI)(CI): the right also holds for the files and folders inside.
    $grant = $Path, '/grant:r', "${who}:(OI)(CI)($Letters)"
    if ($Letters) { Invoke-OnNode $Node $icacls $grant }
    $own, $inherited = Get-RightBits $Node $Path $Account | ForEach-Object { "$(Get-Letters $_)" }
    # /grant:r leaves entries with other flags, such as "this folder only". An undo leaves no copy of an inherited right.
    $copy = $Undo -and $inherited -eq $Letters
    if ($Letters -and $own -eq $Letters -and -not $copy) { return }
    Invoke-OnNode $Node $icacls $Path, '/remove:g', $who
    if ($Letters -and -not $copy) { Invoke-OnNode $Node $icacls $grant }
}
