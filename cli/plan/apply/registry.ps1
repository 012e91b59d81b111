# ---- The registry ------------------------------------------------------------

function Read-Registry([string]$Node, [string]$Key, [string]$Name, [string[]]$Planned) {
    Select-Planned $Planned (Invoke-OnNode $Node {
        param($Path, $Name)
        if (-not (Test-Path -LiteralPath $Path)) { return }
        foreach ($option in 'DoNotExpandEnvironmentNames', 'None') {
            $value = (Get-Item -LiteralPath $Path).GetValue($Name, $null, $option)
            if ($value -is [long]) { $value = [BitConverter]::GetBytes($value) }
            if ($value -is [int]) { $value -band 4294967295 }
            elseif ($value -is [byte[]]) { [BitConverter]::ToString($value) -replace '-' }
            else { $value -join "`n" }
        }
    } "HKLM:\$Key", $Name)
}

function Set-Registry([string]$Node, [string]$Key, [string]$Name, [string]$Type, [string]$To) {
    # Changes the value only. A key that is deleted and made again is no longer saved by the cluster.
    Invoke-OnNode $Node {
        param($Key, $Name, $Type, $To)
        $path = 'HKLM:'
        foreach ($part in $Key -split '\\') { $path += "\$part"; if (-not (Test-Path -LiteralPath $path)) { New-Item -Path $path } }
        if ($Type -in 'Binary', 'QWord') { $To = [byte[]]($To -split '(..)' -ne '' -replace '^', '0x') }
        if ($Type -eq 'QWord') { $To = [BitConverter]::ToInt64($To, 0) }
        if ($Type -eq 'DWord') { $To = [int]('0x{0:X8}' -f [long]$To) }
        if ($Type -eq 'MultiString') { $To = $To -split "`n" }
        New-ItemProperty -LiteralPath $path -Name $(if ($Name) { $Name } else { '(default)' }) -PropertyType $Type -Value $To -Force
    } $Key, $Name, $Type, $To
}

function Remove-Registry([string]$Node, [string]$Key, [string]$Name) {
    # Remove-ItemProperty takes wildcards, and cannot remove the default value.
    Invoke-OnNode $Node { param($Path, $Name) (Get-Item -LiteralPath $Path).OpenSubKey('', $true).DeleteValue($Name) } "HKLM:\$Key", $Name
}
