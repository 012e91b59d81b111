# ---- Accounts ----------------------------------------------------------------

function Get-BuiltInSid([string]$Account) {
    # A plan has the English names, which a server of another language does not know.
    $sids = @{
        Everyone = '1-0'; AuthenticatedUsers = '5-11'; LocalSystem = '5-18'; System = '5-18'; LocalService = '5-19'
        NetworkService = '5-20'; Administrators = '5-32-544'; Users = '5-32-545'; DistributedCOMUsers = '5-32-562'
    }
    $name = $Account -replace '^(BUILTIN|NT AUTHORITY|\.)\\| '
    if ($Account -match '^S-1-[\d-]+$') { $Account } elseif ($sids[$name]) { "S-1-$($sids[$name])" }
}

function Get-Sid([string]$Node, [string]$Account) {
    # Gives the name back if Windows does not know it.
    if (Get-BuiltInSid $Account) { return Get-BuiltInSid $Account }
    Invoke-OnNode $Node {
        param($Name)
        try { ([System.Security.Principal.NTAccount]$Name).Translate([System.Security.Principal.SecurityIdentifier]).Value } catch { $Name }
    } ($Account -replace '^\.(?=\\)', $Node)
}
