# Each use that the scripts make of files, the registry, access lists and remoting, with the answer that Windows gives.
# run-table.ps1 runs it. It must stay ASCII, and in the syntax of Windows PowerShell 5.1.

function There([scriptblock]$Block) { Invoke-OnNode N2 $Block $args }

function Put([string]$Path, $Content = 'one', [string]$Node = 'N2') {
    if ($Content -is [string]) { $Content = [Text.Encoding]::UTF8.GetBytes($Content) }
    Invoke-OnNode $Node {
        param($Path, $Base64)
        [IO.File]::WriteAllBytes((New-Item -ItemType File -Path $Path -Force).FullName, [Convert]::FromBase64String($Base64))
    } $Path, ([Convert]::ToBase64String([byte[]]$Content))
}

function Get-Text([string]$Path) { There { Get-Content -LiteralPath $args[0] } $Path }

function Get-Hex([string]$Path) { There { [BitConverter]::ToString([byte[]](Get-Content -LiteralPath $args[0] -Encoding Byte -ReadCount 0)) } $Path }

function Lock-File([string]$Path, [string]$Share = 'None') {
    There { $global:Held = [IO.File]::Open((Get-Item -LiteralPath $args[0]).FullName, 'Open', 'ReadWrite', $args[1]) } $Path $Share
}

function Unlock-File { There { if ($global:Held) { $global:Held.Dispose() } } }

function Get-Listing([hashtable]$Store) {
    # Does not use the script's own listing, which is under test.
    Invoke-OnNode $Store.Node {
        $root = (Get-Item -LiteralPath $args[0]).FullName
        foreach ($file in Get-ChildItem -LiteralPath $root -Recurse -File -Force) {
            "$($file.FullName.Substring($root.Length) -replace '/', '\') $((Get-FileHash -LiteralPath $file.FullName).Hash)"
        }
    } $Store.Path | Sort-Object
}

function Start-Copy([hashtable[]]$From = $old, [hashtable]$To = $new) { $null = New-Folder $To.Node $To.Path; Copy-Package $From $To }

function Undo-Copy([hashtable[]]$From = $old, [hashtable]$To = $new) { Remove-PackageCopy $From $To -IsNewFolder; Remove-EmptyFolder $To.Node $To.Path }

function Test-Trip([hashtable]$From = $old, [hashtable]$To = $new) {
    # Copies a folder and rolls that back. Returns the number of files.
    $originals = @(Get-Listing $From)
    if (Read-CopyObstacle $From $To 1 1) { throw 'There is an obstacle.' }
    Start-Copy $From $To
    if ("$(Get-Listing $To)" -cne "$originals" -or (Test-Uncopied $From $To)) { throw "The copies are $(Get-Listing $To)." }
    Undo-Copy $From $To
    if ("$(Get-Listing $From)" -cne "$originals" -or $Run.Notes) { throw 'The rollback was not clean.' }
    $originals.Count
}

function Test-Said([string]$Pattern) { "$($Run.Notes) $($Run.Details)" -match $Pattern }

function Get-PlannedHash([string]$Text) {
    'content ' + ([BitConverter]::ToString([Security.Cryptography.SHA256]::Create().ComputeHash([Text.Encoding]::UTF8.GetBytes($Text)), 0, 6) -replace '-')
}

function Test-Value([string]$Type, [string]$To, [string]$Name = 'v', [string]$Key = $k) {
    $null = Set-Registry N2 $Key $Name $Type $To
    (Read-Registry N2 $Key $Name $To) -eq $To
    $null = Remove-Registry N2 $Key $Name
    -not (Read-Registry N2 $Key $Name)
}

$ae = [char]0xE4
$ansi = [Text.Encoding]::GetEncoding(1252)
$large = New-Object byte[] (2MB + 1)
(New-Object Random 1).NextBytes($large)
$oddNames = 'a [1].dtsx', "x [old]\$ae '$.dtsx", '~$b.xlsx', 'a=b;c%20,.dtsx', 'b`1\c`[.dtsx', ' d.dtsx', 'Count', 'Keys\0'

Row 'folder: nested, with brackets' 'present' { $null = New-Folder N2 "$d\a[1]\b"; Read-Folder N2 "$d\a[1]\b" }
Row 'folder: exists already' 'error: already exists' { New-Folder N2 $d }
Row 'folder: read on a missing drive' '' { Read-Folder N2 'Q:\x' }
Row 'folder: create on a missing drive' 'error: drive' { New-Folder N2 'Q:\x' }
Row 'folder: other case' 'present' { Read-Folder N2 $d.ToUpper() }
Row 'folder: with ..' 'present' { $null = New-Folder N2 "$d\a"; Read-Folder N2 "$d\a\..\a" }
Row 'folder: illegal name' 'error: name|illegal' { New-Folder N2 "$d\a|b" }
Row 'folder: remove an empty one' '' { Remove-EmptyFolder N2 $d; Read-Folder N2 $d }
Row 'folder: remove a full one' 'error: it has a.dtsx' { Put "$d\a.dtsx"; Remove-EmptyFolder N2 $d }
Row 'folder: count packages' '2 True' { 'a.dtsx', 's\b.dtsx', 'c.dtsConfig' | ForEach-Object { Put "$d\old\$_" }; Measure-Package $old; Test-Package N2 $d }
Row 'folder: count none' '0 False' { Measure-Package (Find-PackageFolder N2 $d); Test-Package N2 $d }
Row 'folder: packages that have not arrived' 'none copied' {
    Put "$d\old\a.dtsx"; $null = New-Folder N2 "$d\new"; (Read-Arrival $old $new) -replace ', although there are some in .*'
    Put "$d\new\a.dtsx"; Read-Arrival $old $new
}
Row 'folder: free space for a new one' 'True' { (Get-FreeSpace N2 "$d\a\b").Free -gt 1MB }

Row 'text: UTF-8 with a blank line' (Get-PlannedHash "<$ae>`n`n<b>") { $null = Set-TextFile N2 "$d\n\a.xml" UTF8 "<$ae>", '', '<b>'; Read-TextFile N2 "$d\n\a.xml" }
Row 'text: UTF-16' (Get-PlannedHash "<$ae/>") { Set-TextFile N2 "$d\a.xml" Unicode "<$ae/>"; Read-TextFile N2 "$d\a.xml" }
Row 'text: ANSI' (Get-PlannedHash "<$ae/>") { Put "$d\a.xml" $ansi.GetBytes("<$ae/>"); Read-TextFile N2 "$d\a.xml" }
Row 'text: empty' (Get-PlannedHash '') { Put "$d\a.xml" ''; Read-TextFile N2 "$d\a.xml" }
Row 'text: replace' (Get-PlannedHash '<b/>') { '<long/>', '<b/>' | ForEach-Object { Set-TextFile N2 "$d\a.xml" UTF8 $_ }; Read-TextFile N2 "$d\a.xml" }
Row 'text: remove' '' { Set-TextFile N2 "$d\a.xml" UTF8 '<a/>'; Remove-TextFile N2 "$d\a.xml"; Read-TextFile N2 "$d\a.xml" }
Row 'text: remove a missing file' 'error: does not exist' { Remove-TextFile N2 "$d\a.xml" }
Row 'text: unknown encoding' 'error: Nonsense' { Set-TextFile N2 "$d\a.xml" Nonsense '<a/>' }
Row 'text: onto a folder' 'error: denied|directory' { Set-TextFile N2 $d UTF8 '<a/>' }
Row 'text: ANSI read as UTF-8' '65533' { Put "$d\a.xml" (0xE4, 0x41); There { [int](Get-Content -LiteralPath $args[0] -Encoding UTF8)[0] } "$d\a.xml" }
Row 'text: Select-Xml reads UTF-8, whatever the declaration says' '65533' {
    Put "$d\a[1].xml" $ansi.GetBytes("<?xml version='1.0' encoding='windows-1252'?><a>$ae</a>")
    There { [int](Select-Xml -LiteralPath $args[0] -XPath //a).Node.InnerText[0] } "$d\a[1].xml"
}

Row 'bytes: wrapped in an array, as 0.2.4 wrote them' 'error: must be of type byte' {
    There { Add-Content -LiteralPath $args[0] -Encoding Byte -Value (, [Convert]::FromBase64String('QUI=')) } "$d\a.dtsx"
}
Row 'bytes: append' '00-FF-0A' { Put "$d\a" 0; There { Add-Content -LiteralPath $args[0] -Encoding Byte -Value ([byte[]](255, 10)) } "$d\a"; Get-Hex "$d\a" }
Row 'bytes: a configuration file keeps them' 'FE-FF-00-3C' { Put "$d\a.ini.xml" (0xFE, 0xFF, 0, 0x3C); Get-Hex "$d\a.ini.xml" }
Row 'bytes: a stream for reading refuses to write' 'error: does not support writing' {
    Put "$d\a"; There { $global:Held = (Get-Item -LiteralPath $args[0]).OpenRead(); $global:Held.WriteByte(1) } "$d\a"
}
Row 'bytes: a move refuses a taken name' 'error: exists' { Put "$d\a"; Put "$d\ab"; There { $file = Get-Item -LiteralPath $args[0]; $file.MoveTo("$($file.FullName)b") } "$d\a" }

Row 'lock: an open file has no hash' 'unreadable' { Put "$d\old\a"; Lock-File "$d\old\a"; (Get-StoreItem $old).Hash }
Row 'lock: a writer that lets others read prevents a hash' 'unreadable' { Put "$d\old\a"; Lock-File "$d\old\a" Read; (Get-StoreItem $old).Hash }
Row 'lock: an open file stays' 'error: another process' { Put "$d\a"; Lock-File "$d\a"; Remove-TextFile N2 "$d\a" }

Row 'copy: a subfolder, an empty file and a zero byte' '3' { Put "$d\old\s\t\a.dtsx"; Put "$d\old\b.dtsx" ''; Put "$d\old\c.dtsx" 0; Test-Trip }
Row 'copy: an empty folder' '0' { $null = New-Folder N2 "$d\old\empty"; Test-Trip }
Row 'copy: odd names' '8' { $oddNames | ForEach-Object { Put "$d\old\$_" $_ }; Test-Trip }
Row 'copy: brackets and a final backslash in the roots' '1' { Put "$d\o[1]\a.dtsx"; Test-Trip (Find-PackageFolder N2 "$d\o[1]\") (Find-PackageFolder N2 "$d\n[1]") }
Row 'copy: into a subfolder of the old folder' '1' { Put "$d\old\a.dtsx"; Test-Trip $old (Find-PackageFolder N2 "$d\old\new") }
Row 'copy: hidden and read-only' '1' { Put "$d\old\a.dtsx"; There { (Get-Item -LiteralPath $args[0]).Attributes = 'Hidden, ReadOnly' } "$d\old\a.dtsx"; Test-Trip }
Row 'copy: to this computer' '1' {
    Put "$d\other.txt" one $env:COMPUTERNAME      # the mock knows a local drive only once it holds something
    Put "$d\old\a.dtsx" 0; Test-Trip $old (Find-PackageFolder $env:COMPUTERNAME "$d\new")
}
Row 'copy: from this computer' '1' { Put "$d\old\a.dtsx" one $env:COMPUTERNAME; Test-Trip (Find-PackageFolder $env:COMPUTERNAME "$d\old") }
Row 'copy: the longest path' '1' { Put "$d\old\s\".PadRight(259, 'a'); Test-Trip }
Row 'copy: after a kill' '1' { Put "$d\old\a.dtsx"; Put "$d\new\s\$(Get-PartialName)"; Put "$d\new\a.dtsx.callboard-0123456789ab.tmp"; Copy-Package $old $new; @(Get-Listing $new).Count }
Row 'copy: an original changes on its way' 'True 0' {
    Put "$d\old\a.dtsx"; $items = Get-StoreItem $old; Put "$d\old\a.dtsx" two
    (Send-PackageItem $items $new) -match 'a.dtsx on N2 was not copied'; @(Get-Listing $new).Count
}
Row 'copy: five files share their connections and calls' '2 sessions, 2 calls, 5 files' {
    1..5 | ForEach-Object { Put "$d\old\$_.dtsx" }
    $items = Get-StoreItem $old
    $to = Find-PackageFolder N3 "$d\new"
    $seen = New-Object Collections.ArrayList
    $invoke = Get-Command Invoke-Command
    & {
        function Invoke-Command($Session) { $null = $seen.Add($Run.Sessions.Count); & $invoke -Session $Session @args }
        Send-PackageItem $items $to
    }
    "$($seen[0]) sessions, $($seen.Count) calls, $(@(Get-Listing $to).Count) files"
}

Row 'obstacle: all kinds at once' '4, listed above True' {
    function Get-FreeSpace { @{ Root = 'D:'; Free = 1 } }
    'both', 'fine', 'open' | ForEach-Object { Put "$d\old\$_" }
    Put "$d\other\BOTH" two N3; Put "$d\old\p".PadRight(259, 'a'); Lock-File "$d\old\open"
    Read-CopyObstacle $old, (Find-PackageFolder N3 "$d\other") (Find-PackageFolder N2 "$d\new2") 1 1
    Test-Said 'both differs.*open on N2 cannot be read.*too long.* 1 char.*lacks space'
}
Row 'obstacle: a file and a folder of one name' '1, listed above' { Put "$d\old\a"; Put "$d\other\a\b"; Read-CopyObstacle $old, (Find-PackageFolder N2 "$d\other") $new 1 1 }
Row 'obstacle: two copies fit only one by one' 'none 1, listed above' {
    function Get-FreeSpace { @{ Root = 'D:'; Free = 100KB } }
    Put "$d\old\a"; 1, 2 | ForEach-Object { "$(Read-CopyObstacle $old $new $_ 1)" -replace '^$', 'none' }
}
Row 'obstacle: the new folder has another version' 'error: not been stopped.*a differs' { Put "$d\old\a"; Put "$d\new\a" two; Read-CopyObstacle $old $new 1 1 }

Row 'late: added and changed' 'copied two new' {
    Put "$d\old\a"; Start-Copy; Put "$d\old\a" two; Put "$d\old\s\b" new
    Sync-Package $old $new 1; Get-Text "$d\new\a"; Get-Text "$d\new\s\b"; Undo-Copy; $Run.Notes
}
Row 'late: an edited copy stays' 'copied mine True' {
    Put "$d\old\a"; Start-Copy; Put "$d\old\a" two; Put "$d\new\a" mine
    Sync-Package $old $new 1; Get-Text "$d\new\a"; Test-Said 'Not copied: a differs'
}
Row 'late: a file that was there before stays' 'copied one True' {
    Put "$d\old\a"; Put "$d\new\a"; Copy-Package $old $new; Put "$d\old\a" two
    Sync-Package $old $new 1; Get-Text "$d\new\a"; Test-Said 'Not copied: a differs'
}
Row 'late: open and removed' 'copied True' {
    Put "$d\old\a"; Put "$d\old\b"; Start-Copy; Remove-TextFile N2 "$d\old\b"; $null = Sync-Package $old $new 1; Lock-File "$d\old\a"
    Sync-Package $old $new 1; Test-Said 'still has b.*a on N2 cannot be read'
}
Row 'late: a preview copies nothing' 'copied one' { Put "$d\old\a"; Start-Copy; Put "$d\old\a" two; $Preview = $true; Sync-Package $old $new 1; Get-Text "$d\new\a" }

Row 'rollback: an open original' 'True' { Put "$d\old\a"; Start-Copy; Lock-File "$d\old\a"; Undo-Copy; Test-Said 'a on N2 cannot be read' }
Row 'rollback: an open copy goes once it is closed' 'True' {
    Put "$d\old\s\a"; Start-Copy; Lock-File "$d\new\s\a"; Remove-PackageCopy $old $new -IsNewFolder
    Test-Said 'Not deleted.*a on N2'; Unlock-File; Remove-EmptyFolder N2 $new.Path
}
Row 'rollback: the copy from a lost node stays' 'one True' {
    $lost = Find-PackageFolder N3 "$d\old"; Put "$d\old\s\a" one N3; Start-Copy $lost; $Run.SilentNodes = @('N3')
    Remove-PackageCopy $lost $new -IsNewFolder; Get-Text "$d\new\s\a"; Test-Said 'N3 does not answer'
}

Row 'certificate: missing' 'is missing' { Read-Certificate N2 'AB' }
Row 'account: built-in name' 'S-1-5-4' { Get-Sid N2 'NT AUTHORITY\INTERACTIVE' }
Row 'account: unknown name' 'no-such-user' { Get-Sid N2 'no-such-user' }
Row 'rights: grant, narrow and remove' 'M RX,W ' { 'M', 'RX,W', '' | ForEach-Object { Set-Right N2 $d NetworkService $_; "$(Read-Right N2 $d NetworkService none, $_)" } }
Row 'rights: grant Read, which an export calls RX, widen it and roll back' 'RX R' {
    Set-Right N2 $d NetworkService R; Read-Right N2 $d NetworkService RX, M; Set-Right N2 $d NetworkService M
    $Undo = $true; Set-Right N2 $d NetworkService RX; Read-Right N2 $d NetworkService R, RX
}
Row 'rights: grant above, as the collector reads it' 'Allow Modify, Synchronize True' {
    Set-Right N2 $d NetworkService M; $null = New-Folder N2 "$d\a[1]"
    There { (Get-Acl -LiteralPath $args[0]).Access | Where-Object { "$($_.IdentityReference)" -match 'NETWORK' } | ForEach-Object { "$($_.AccessControlType) $($_.FileSystemRights) $($_.IsInherited)" } } "$d\a[1]"
}
Row 'rights: grant to an unknown name' 'error: icacls:|No mapping' { Set-Right N2 $d 'no-such-user' M }
Row 'rights: a new folder inherits' 'True' { (Get-RightBits N2 $d System | Measure-Object -Sum).Sum -gt 0 }

Row 'registry: default value' 'True True' { Test-Value String "S:\SSIS\$ae.xml" '' }
Row 'registry: ExpandString' 'True True' { Test-Value ExpandString '%ProgramFiles%\a.xml' '' }
Row 'registry: DWord 0' 'True True' { Test-Value DWord 0 }
Row 'registry: largest DWord' 'True True' { Test-Value DWord 4294967295 }
Row 'registry: QWord' 'True True' { Test-Value QWord 'ff000000000000ff' }
Row 'registry: Binary' 'True True' { Test-Value Binary '00ff10' }
Row 'registry: one byte' 'True True' { Test-Value Binary '00' }
Row 'registry: MultiString' 'True True' { Test-Value MultiString "a`nb" }
Row 'registry: wildcards in names' 'True True' { Test-Value String x 'a*[1]' "$k\k[1]\b" }
Row 'registry: another type keeps the other values' '5 y' {
    $null = (Set-Registry N2 $k w String y), (Set-Registry N2 $k v String x), (Set-Registry N2 $k v DWord 5)
    Read-Registry N2 $k v; Read-Registry N2 $k w
}
Row 'registry: search with wildcards, as the collector does' 'x' {
    $null = (Set-Registry N2 "$k\150\SSIS" '' String x), (Set-Registry N2 "$k\160\Other" '' String y)
    There { (Get-ItemProperty -Path $args[0]).'(default)' } "HKLM:\$k\*\SSIS"
}
Row 'registry: missing key' '' { Read-Registry N2 $k v }
Row 'registry: remove a missing value' 'error: DeleteValue' { $null = Set-Registry N2 $k w String y; Remove-Registry N2 $k v }
Row 'registry: write through a key for reading' 'error: Cannot write' { $null = Set-Registry N2 $k v String y; There { (Get-Item $args[0]).DeleteValue('v') } "HKLM:\$k" }
Row 'registry: a key as the sign of a pending restart' 'present' { Read-Folder N2 "HKLM:\$k"; $null = Set-Registry N2 $k v String y; Read-Folder N2 "HKLM:\$k" }

Row 'remote: False and 0 stay false' 'False False' { [bool](There { $false }); [bool](There { 0 }) }
Row 'remote: a list loses its type, and bytes keep theirs' 'ArrayList Byte[]' { There { $args[0].GetType().Name; $args[1].GetType().Name } ([string[]]('a', 'b')) ([byte[]](1, 2)) }
Row 'remote: an error stops a caller that asks for it' 'error: refused' { There { Write-Error refused; 1 } }
Row 'remote: an error does not stop another caller' '1' { $ErrorActionPreference = 'SilentlyContinue'; There { Write-Error refused; 1 } }
Row 'remote: has its own preference' 'Continue' { There { "$ErrorActionPreference" } }
Row 'remote: sees no variable of its caller' '' { $mine = 1; There { $mine } }
Row 'remote: sees no function of its caller' 'error: not recognized' { There { Get-PartialName } }
Row 'remote: sees nothing global' '' { $global:Everywhere = 1; There { $Everywhere } }
Row 'remote: marks only its results' 'True True False' { [bool](There { 'a' }).PSComputerName; [bool](There { $true }).PSComputerName; [bool]$true.PSComputerName }
Row 'remote: leaves the exit code' '0' { $global:LASTEXITCODE = 0; There { $global:LASTEXITCODE = 5 }; $LASTEXITCODE }
Row 'remote: only a session keeps variables' '2' { There { $first = 1 }; Open-NodeSession N2; There { $second = 2 }; There { "$first$second" }; Close-NodeSession }

# This comes last, because the mock is slower while it holds a large file.
Row 'copy: between two nodes, in pieces' '3' { Put "$d\old\a.dtsx" ''; Put "$d\old\s\b.dtsx" $large; Put "$d\old\s\c.dtsx" 0; Test-Trip $old (Find-PackageFolder N3 "$d\new") }
