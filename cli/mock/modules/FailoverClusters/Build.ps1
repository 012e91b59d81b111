# Gives the path of the compiled cmdlets. They are built once for each version of the sources and of PowerShell.
if ($PSVersionTable.PSEdition -ne 'Core' -or $IsWindows) {
    throw 'The simulated cluster does not load on Windows: a script would change the real registry, services and files. Use PowerShell 7 in WSL or in a container.'
}
if ($PSVersionTable.PSVersion -lt '7.4') { throw 'The simulated cluster needs PowerShell 7.4 or later.' }

$sources = [string[]] ([IO.Directory]::GetFiles($PSScriptRoot, '*.cs') | Sort-Object)
$text = "$($PSVersionTable.PSVersion)$(foreach ($source in $sources + "$PSScriptRoot/Forwarders.ps1") { [IO.File]::ReadAllText($source) })"
$stamp = [Convert]::ToHexString([Security.Cryptography.SHA256]::HashData([Text.Encoding]::UTF8.GetBytes($text)), 0, 8)
# Not the folder for temporary files, where another user could put code.
$cache = [IO.Path]::Combine(($env:XDG_CACHE_HOME ?? "$HOME/.cache"), 'callboard')
$assembly = "$cache/FailoverClusters-$stamp.dll"
if (-not [IO.File]::Exists($assembly)) {
    $null = [IO.Directory]::CreateDirectory($cache)
    $forwarders = "$assembly.$PID.cs"
    [IO.File]::WriteAllLines($forwarders, [string[]] (& "$PSScriptRoot/Forwarders.ps1"))
    try { Add-Type -LiteralPath ($sources + $forwarders) -OutputAssembly "$assembly.$PID" -OutputType Library -ErrorAction Stop }
    finally { [IO.File]::Delete($forwarders) }
    [IO.File]::Move("$assembly.$PID", $assembly, $true)
}
$assembly
