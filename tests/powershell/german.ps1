function Get-Rules { (Get-Acl S:\Packages).Access | ForEach-Object { "$($_.IdentityReference) $($_.FileSystemRights -replace ',.*') $($_.IsInherited);" } | Sort-Object }
function Get-Grant([string] $To) { "(?m)^\[\[resource.folder.grant\]\]\nto = .*$To.*\n.*\n" }

# The stand-in has the names of a German server, and no others.
Open-Cluster
Assert-Same (Get-ClusterGroup | ForEach-Object { "$_ $($_.GroupType);" }) 'Aufträge Unknown; Clustergruppe Cluster; Verfügbarer Speicher AvailableStorage;'
Assert-Same (Move-ClusterGroup Clustergruppe -Node K1 | Get-ClusterResource).OwnerNode K1
Assert-Refused { Move-ClusterGroup 'Cluster Group' } 'not found'
$rules = 'KIEFER\Azubis ReadAndExecute True; NT-AUTORITÄT\Netzwerkdienst Modify False; VORDEFINIERT\Administratoren FullControl True; VORDEFINIERT\Benutzer Modify False;'
Assert-Same (Get-Rules) $rules
Assert-Same (icacls S:\Packages /remove BUILTIN\Users | ForEach-Object { $_ -match '^No mapping' }) True
Assert-Same (New-Object Security.Principal.NTAccount Jeder).Translate('Security.Principal.SecurityIdentifier') S-1-1-0
Assert-Same (Get-CimInstance Win32_Service -Filter "Name LIKE 'MS%'").StartName 'svc-sql@ad.kiefer.example NT AUTHORITY\NetworkService'
Assert-Same (Get-ClusterResourceType 'Generic Service', 'IP Address').IsAlivePollInterval '30000 60000'
Assert-Same (Get-CimInstance -Namespace root/MSCluster MSCluster_DiskPartition).Path 'Q: S: L: R:'

# An inherited right is not reported as removed.
New-Change 'take an inherited right' (Get-Grant Azubis), ''
Invoke-Apply 3 'NOT STARTED.*\n.*Azubis inherits the right RX' -WhatIf
Invoke-Apply 3 'inherits'
$estate = Get-Content -Raw start/estate.toml
Assert-Same ('name = "Available Storage"', 'name = "svc-sql"', 'unknown.*directory' | ForEach-Object { $estate -match $_ }) 'True True False'

New-Change rights (Get-Grant Benutzer), '', '(Azubis.*\nrights = ).*', '$1["Modify"]'
Test-RoundTrip -Then { Assert-Same (Get-Rules) "KIEFER\Azubis Modify False; $($rules -replace ' VORDEFINIERT.Benutzer.*')" }
Assert-Same (Get-Rules) $rules

# A person may spell an account otherwise than the plan does.
New-Change 'account of SSIS' 'account = .*NetworkService.', "account = 'KIEFER\svc-ssis'"
Invoke-Apply 0 preview -WhatIf
$person = @{
    'MsDtsServer130 on (K\d).* as (.*?)\.( |$)' = {
        param($Node, $Account)
        $typed = $Account -replace '^KIEFER\\(.*)', '$1@ad.kiefer.example'
        Set-Service MsDtsServer130 -ComputerName $Node -Credential ([pscredential]::new($typed, [securestring]::new()))
    }
}
Complete-Change $person
Assert-Same (Get-Service MsDtsServer130).UserName svc-ssis@ad.kiefer.example
Complete-Change $person -Undo
Assert-Same (Get-Service MsDtsServer130).UserName 'NT AUTHORITY\NetworkService'
