# ---- Files and folders -------------------------------------------------------

function New-Folder([string]$Node, [string]$Path) { Invoke-OnNode $Node { param($Path) New-Item -ItemType Directory -Path $Path } $Path }

function Remove-TextFile([string]$Node, [string]$Path) { Invoke-OnNode $Node { param($Path) Remove-Item -LiteralPath $Path } $Path }

function Remove-EmptyFolder([string]$Node, [string]$Path) {
    # Copies of packages may be left, if they were open when the rollback came to them.
    $keys = @($Progress.Marks.Keys) -like "leftover $([Uri]::EscapeDataString("$Path\"))*"
    $leftovers = foreach ($key in $keys) { @{ Path = [Uri]::UnescapeDataString(($key -replace '^leftover ')); Hash = $Progress.Marks[$key] } }
    $null = Remove-UnchangedItem $Node $leftovers

    Invoke-OnNode $Node {
        param($Path)
        $names = @(Get-ChildItem -LiteralPath $Path -Force | Select-Object -First 5).Name -join ', '
        if ($names) { throw "The folder $Path is not empty: it has $names. Close its files and move them away, or keep the folder." }
        Remove-Item -LiteralPath $Path
    } $Path
    foreach ($key in $keys) { $Progress.Marks.Remove($key) }
}

function Remove-UnchangedItem([string]$Node, [hashtable[]]$Items) {
    # Deletes each file that still has its Hash, each "partial" file, and each empty "folder". Returns the items that stay.
    if (-not $Items) { return }
    $byLine = @{}
    foreach ($item in $Items) { $byLine["$($item.Hash)|$($item.Path)"] = $item }
    $deepestFirst = @($byLine.Keys | Sort-Object -Property { $byLine[$_].Path.Length } -Descending)

    Invoke-OnNode $Node {
        $ErrorActionPreference = 'Stop'
        foreach ($line in $args) {
            $hash, $path = $line -split '\|', 2
            try {
                $isUnchanged = if ($hash -eq 'folder') { -not (Get-ChildItem -LiteralPath $path -Force) }
                else { $hash -eq 'partial' -or (Get-FileHash -LiteralPath $path -Algorithm SHA256 -ErrorAction Stop).Hash -eq $hash }
                if ($isUnchanged) { Remove-Item -LiteralPath $path -Force } else { $line }
            }
            catch { $line }
        }
    } $deepestFirst | ForEach-Object { $byLine["$_"] }
}

function Test-Package([string]$Node, [string]$Path) {
    # A folder that is not where the plan expects it may be elsewhere, with packages.
    if (-not $Node -or -not (Read-Folder $Node $Path)) { return $true }
    [bool](Invoke-OnNode $Node { param($Path) @(Get-ChildItem -LiteralPath $Path -Recurse -File -ErrorAction Stop).Count } $Path)
}

function Read-TextFile([string]$Node, [string]$Path) {
    # The beginning of the SHA-256 of its lines.
    if (-not (Read-Folder $Node $Path)) { return }
    $base64 = Invoke-OnNode $Node {
        param($Path)
        [byte[]]$bytes = Get-Content -LiteralPath $Path -Encoding Byte -ReadCount 0 -Force -ErrorAction Stop
        if ($bytes.Length) { [Convert]::ToBase64String($bytes) }
    } $Path
    $text = (ConvertTo-PlannedText ([Convert]::FromBase64String("$base64"))) -replace '\r\n', "`n" -replace '\n\z'
    $hash = [Security.Cryptography.SHA256]::Create().ComputeHash([Text.Encoding]::UTF8.GetBytes([string]$text))
    "content $([BitConverter]::ToString($hash, 0, 6) -replace '-')"
}

function ConvertTo-PlannedText([byte[]]$Bytes) {
    # Decodes a file as callboard does: by its byte order mark, its first characters or its XML declaration, else as UTF-8 or ANSI.
    $declaration = '^(<\?xml[^>]*?encoding[^>"'']*["''])([^>"'']*)'
    $raw = [Text.Encoding]::GetEncoding(28591).GetString($Bytes)      # one character for each byte
    $encoding = if ($raw -cmatch '^\xEF\xBB\xBF') { [Text.Encoding]::UTF8 }
    elseif ($raw -cmatch '^(\xFF\xFE|([\t-~]\x00){2})') { [Text.Encoding]::Unicode }
    elseif ($raw -cmatch '^(\xFE\xFF|(\x00[\t-~]){2})') { [Text.Encoding]::BigEndianUnicode }
    elseif ($raw -cmatch '[\x80-\xFF]' -and $raw -cmatch $declaration) { Find-CodePage $Matches[2] }
    if (-not $encoding) { $encoding = New-Object System.Text.UTF8Encoding $false, $true }

    $text = try { $encoding.GetString($Bytes) } catch { [Text.Encoding]::GetEncoding(1252).GetString($Bytes) }
    $text = $text -creplace '^\uFEFF'

    # A plan holds such a file in Unicode, and its declaration says so.
    $namesCodePage = $text -cmatch $declaration -and $Matches[2] -notmatch '^u(?!s-ascii$)'
    if ($namesCodePage -and $text -cmatch '[^\x00-\x7F]') { $text -creplace $declaration, '${1}utf-8' } else { $text }
}

function Find-CodePage([string]$Name) {
    # Returns nothing for Unicode and for an unknown name. Like a browser, callboard reads some code pages as their Windows supersets.
    $supersets = @{ 20127 = 1252; 28591 = 1252; 28599 = 1254; 51949 = 949; 936 = 54936 }
    $known = $Name.Trim() -replace '^(x-)?cp(?=125\d$)', 'windows-' -replace '^iso[-_]?8859-?', 'iso-8859-' -replace '^(windows-31j|ms932)$', 'shift_jis'
    try { $number = [Text.Encoding]::GetEncoding($known).CodePage } catch { return }
    if ($supersets[$number]) { $number = $supersets[$number] }
    if ($number -match '^(866|874|932|949|950|125\d|1000[07]|2[01]866|[23]8\d{3}|51932|54936)$') { [Text.Encoding]::GetEncoding($number) }
}

function Set-TextFile([string]$Node, [string]$Path, [string]$Encoding, [string[]]$Lines) {
    $parent = $Path -replace '\\[^\\]*$', '\'
    if (-not (Read-Folder $Node $parent)) { New-Folder $Node $parent }
    Invoke-OnNode $Node { param($Path, $Encoding, $Lines) Set-Content -LiteralPath $Path -Encoding $Encoding -Value $Lines } $Path, $Encoding, $Lines
}
