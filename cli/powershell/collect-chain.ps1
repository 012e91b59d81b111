<#
.SYNOPSIS
Copies the facts that decide a double hop into one JSON file, for callboard.

.DESCRIPTION
callboard follows a chain of calls offline. The JSON file tells it what your domain and this computer have.
Run the script in Windows PowerShell (64-bit) on each computer of the chain. It needs no module and no RSAT.
  on the client    as the user, not elevated, right after the failure
  on each server   as administrator
Any one run reads the directory, so begin with the computer that you can reach.
If Windows blocks the script, run Unblock-File on it first.

WHAT IT COPIES    Only settings whose names stand in this script:
  directory       the accounts below, and each account that has an SPN of the hosts below: SPNs, delegation,
                  flags, lockout, expiry, encryption types and groups; domains and trusts.
                  For this it asks domain controllers.
  a server        accounts and ports of SQL Server; accounts and Windows authentication of IIS and report servers
  a caller        DNS and SQL aliases, the zone of each host, browser policies, Credential Guard, the list of klist
  each computer   its clock and secure channel, whether a domain controller answers on ports 88 and 389, CrashOnAuditFail
WHAT IT NEVER COPIES
  Passwords, keys, tickets, connection strings, whole files. It does not connect to the services.
WHAT IT WRITES
  One new file in your home folder, or in -Folder. It replaces no file, changes no setting, and sends the file nowhere.
HOW TO CHECK IT
  The file is text, one object on each line. It has names of accounts and groups: read it before you pass it on.
  In the script, New-Item writes the file. Every other command only reads, and each LDAP request is a search.
RELEASE           callboard #RELEASE#

.PARAMETER Server
A domain controller of the domain below. Default: Windows chooses one.

.PARAMETER Only
Reads only the directory, or only this computer.

.PARAMETER Print
Prints the facts, and writes no file.
#>
param([string]$Folder = $HOME, [string]$Server, [ValidateSet('Directory', 'Computer')][string]$Only, [switch]$Print)

#---- The chain ---------------------------------------------------------------------------------------------
#CHAIN

#---- Helpers -----------------------------------------------------------------------------------------------
# Settings of your own session must not break the script.
Set-StrictMode -Off
$ErrorActionPreference = 'Continue'
if ($env:PROCESSOR_ARCHITEW6432) {
    'Start this script in the 64-bit PowerShell. The 32-bit one cannot read all settings.'
    exit 2
}
$Found = [ordered]@{ not_read = @() }
$Computer = if ($env:COMPUTERNAME) { $env:COMPUTERNAME } else { [Environment]::MachineName }
if (-not $Domain) { $Domain = $env:USERDNSDOMAIN }

# Runs a command and adds what it finds to a part of the file. What fails is kept with the reason.
function Read-Part($Part, $Subject, $Command) {
    Write-Progress -Activity 'Reading settings' -Status "$Part $Subject"
    $rows = @(try { & $Command 2>&1 } catch { $_ })
    if (-not $Found.Contains($Part)) { $Found[$Part] = @() }
    $Found[$Part] += @($rows | Where-Object { -not $_.Exception })
    foreach ($failure in @($rows | Where-Object { $_.Exception })) {
        $cause = $failure.Exception
        while ($cause.InnerException) { $cause = $cause.InnerException }
        $Found.not_read += [ordered]@{ Part = $Part; Subject = "$Subject"; Reason = "$($cause.Message)" }
    }
}
function Get-Key($Path) {
    if (Test-Path -LiteralPath $Path) { Get-ItemProperty -LiteralPath $Path -ErrorAction Stop }
}
function Get-ValueName($Key) {
    $own = 'PSPath', 'PSParentPath', 'PSChildName', 'PSDrive', 'PSProvider'
    if ($Key) { $Key.PSObject.Properties | ForEach-Object { $_.Name } | Where-Object { $_ -notin $own } }
}
# The message of a parser can quote the file, which holds secrets.
function Get-Xml($Path) {
    $text = Get-Content -LiteralPath $Path -Raw -Encoding UTF8 -ErrorAction Stop
    try { [xml]$text } catch { throw "$Path is not valid XML" }
}
# Of the values that several levels of configuration give, the last one counts.
function Select-Last($Values) {
    "$($Values | Where-Object { $_ } | Select-Object -Last 1)"
}

#---- This computer -----------------------------------------------------------------------------------------
function Get-WebApplication($Config) {
    $sites = $Config.'system.applicationHost'.sites
    $pools = $Config.'system.applicationHost'.applicationPools
    foreach ($site in $sites.site) {
        foreach ($application in $site.application) {
            $path = "$($site.name)$($application.path)" -replace '/$'
            $poolName = Select-Last @('DefaultAppPool', $sites.applicationDefaults.applicationPool,
                $site.applicationDefaults.applicationPool, $application.applicationPool)
            $models = $pools.applicationPoolDefaults.processModel, ($pools.add | Where-Object { $_.name -eq $poolName }).processModel
            $account = Select-Last (@('ApplicationPoolIdentity') + @($models | ForEach-Object { $_.identityType }))
            if ($account -eq 'SpecificUser') { $account = Select-Last @($models | ForEach-Object { $_.userName }) }

            $levels = @($Config) + @($Config.location | Where-Object {
                    $_.path -in '', '.' -or "$path/".StartsWith("$($_.path)/", 'OrdinalIgnoreCase')
                } | Sort-Object -Property { "$($_.path)".Length })
            foreach ($outer in @($site.application | Where-Object { $_.path -in '/', $application.path } | Sort-Object -Property path)) {
                $root = ($outer.virtualDirectory | Where-Object { $_.path -eq '/' }).physicalPath
                $file = [Environment]::ExpandEnvironmentVariables("$root/web.config")
                if (-not $root -or -not (Test-Path -LiteralPath $file)) { continue }
                $own = (Get-Xml $file).configuration
                $levels += @($own) + @($own.location | Where-Object { "$($_.path)" -in '', '.' })
            }
            $windows = @($levels | ForEach-Object { $_.'system.webServer'.security.authentication.windowsAuthentication })
            $providers = @()
            foreach ($entry in @($windows | ForEach-Object { $_.providers.ChildNodes })) {
                if ($entry.LocalName -eq 'clear') { $providers = @() }
                if ($entry.LocalName -eq 'remove') { $providers = @($providers | Where-Object { $_ -ne $entry.GetAttribute('value') }) }
                if ($entry.LocalName -eq 'add') { $providers += $entry.GetAttribute('value') }
            }
            [ordered]@{
                Path                  = $path
                Bindings              = [string[]]@($site.bindings.binding | Where-Object { $_.protocol -like 'http*' } | ForEach-Object { $_.bindingInformation })
                Account               = $account
                WindowsAuthentication = (Select-Last @($windows | ForEach-Object { $_.enabled })) -eq 'true'
                UseKernelMode         = (Select-Last @($windows | ForEach-Object { $_.useKernelMode })) -ne 'false'
                UseAppPoolCredentials = (Select-Last @($windows | ForEach-Object { $_.useAppPoolCredentials })) -eq 'true'
                Providers             = [string[]]$providers
                Impersonate           = (Select-Last @($levels | ForEach-Object { $_.'system.web'.identity.impersonate })) -eq 'true'
            }
        }
    }
}

if ($env:OS -and $Only -ne 'Directory') {
    # A chain file need not name the client's computer.
    $isClient = $Computer -in $Clients -or $Computer -notin ($Targets.Host -replace '\..*')
    $programs = @{}
    Read-Part services '' {
        $wanted = '^(MSSQLSERVER|MSSQLServerOLAPService|(MSSQL|MSOLAP)\$.+|ReportServer(\$.+)?|SQLServerReportingServices|PowerBIReportServer)$'
        foreach ($service in @(Get-CimInstance -ClassName Win32_Service -ErrorAction Stop | Where-Object { $_.Name -match $wanted })) {
            $programs[$service.Name] = $service.PathName -replace '^"?(.*?)[\\/][^\\/]*\.exe.*$', '$1'
            [ordered]@{ Name = "$($service.Name)"; Account = "$($service.StartName)" }
        }
    }
    $system = Get-CimInstance -ClassName Win32_ComputerSystem -ErrorAction SilentlyContinue
    if ($system.PartOfDomain) {
        Read-Part health 'secure channel' {
            # This query shows the state of the channel, and does not rebuild it.
            $lines = @(nltest "/sc_query:$($system.Domain)")
            $status = $lines -match '^(?!I_Net).*Status = ' -replace '.*= ', 'channel: '
            if ($status) { $status } elseif (-not $isClient) { throw "nltest shows no status: $lines" }
        }
        Read-Part health clock {
            $offset = @(w32tm /stripchart "/computer:$($system.Domain)" /samples:1 /dataonly) -match '\ds$' -replace '.* ', 'clock: '
            if ($offset) { $offset } else { throw 'no domain controller tells its time' }
        }
        foreach ($port in 88, 389) {
            Read-Part health "port $port" { "port-${port}: $((Test-NetConnection -ComputerName $system.Domain -Port $port).TcpTestSucceeded)" }
        }
        Read-Part health CrashOnAuditFail { "crash-on-audit-fail: $([int](Get-Key 'HKLM:\SYSTEM\CurrentControlSet\Control\Lsa').CrashOnAuditFail)" }
    }
    Read-Part sql_ports '' {
        $root = 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server'
        $instances = Get-Key "$root\Instance Names\SQL"
        foreach ($name in Get-ValueName $instances) {
            $tcp = "$root\$($instances.$name)\MSSQLServer\SuperSocketNetLib\Tcp"
            $settings, $all = (Get-Key $tcp), (Get-Key "$tcp\IPAll")
            # Otherwise each address has ports of its own.
            $counts = $settings.Enabled -eq 1 -and $settings.ListenOnAllIPs -ne 0
            [ordered]@{ Instance = "$name"; TcpEnabled = $settings.Enabled -ne 0; Ports = "$(if ($counts) { Select-Last @($all.TcpDynamicPorts, $all.TcpPort) })" }
        }
    }
    foreach ($name in @($programs.Keys | Where-Object { $_ -like '*Report*' })) {
        Read-Part report_servers $name {
            # Before 2017 the program is in ReportServer\bin; from then on in a folder beside ReportServer.
            $file = "$($programs[$name])/../rsreportserver.config", "$($programs[$name])/../ReportServer/rsreportserver.config" |
                Where-Object { Test-Path -LiteralPath $_ } | Select-Object -First 1
            if (-not $file) { throw 'rsreportserver.config was not found' }
            $types = (Get-Xml $file).Configuration.Authentication.AuthenticationTypes.ChildNodes
            [ordered]@{ Service = "$name"; Types = [string[]]@($types | Where-Object { $_.NodeType -eq 'Element' } | ForEach-Object { $_.LocalName }) }
        }
    }
    if (Test-Path -LiteralPath "$env:windir/System32/inetsrv/w3wp.exe") {
        Read-Part web_applications '' {
            Get-WebApplication (Get-Xml "$env:windir/System32/inetsrv/config/applicationHost.config").configuration
        }
    }
    Read-Part sql_aliases '' {
        foreach ($view in 'SOFTWARE', 'SOFTWARE\WOW6432Node') {
            $aliases = Get-Key "HKLM:\$view\Microsoft\MSSQLServer\Client\ConnectTo"
            foreach ($name in Get-ValueName $aliases) {
                if ($name -in $Targets.Host -or $name -in ($Targets.Host -replace '\..*')) { [ordered]@{ Name = "$name"; Target = "$($aliases.$name)" } }
            }
        }
    }
    foreach ($alias in $Found.sql_aliases) {
        if ($alias.Target -match '^DBMSSOCN,([^,\\]+)') { $Targets += @{ Host = $Matches[1]; Classes = 'MSSQLSvc' } }
    }
    foreach ($target in @($Targets)) {
        Read-Part dns $target.Host {
            try { $records = Resolve-DnsName -Name $target.Host -Type A -ErrorAction Stop } catch {
                if ($_.FullyQualifiedErrorId -notlike 'DNS_ERROR_RCODE_NAME_ERROR*') { throw }
                return [ordered]@{ Name = $target.Host; CnameOf = ''; IsMissing = $true }
            }
            $cname = Select-Last @($records | Where-Object { "$($_.Type)" -eq 'CNAME' } | ForEach-Object { $_.NameHost })
            [ordered]@{ Name = $target.Host; CnameOf = $cname }
        }
        $cname = Select-Last @($Found.dns | Where-Object { $_.Name -eq $target.Host } | ForEach-Object { $_.CnameOf })
        if ($cname) { $Targets += @{ Host = $cname; Classes = $target.Classes } }
        if ($isClient -and 'HTTP' -in $target.Classes) {
            Read-Part zones $target.Host {
                [ordered]@{ Host = $target.Host; Zone = "$([Security.Policy.Zone]::CreateFromUrl("http://$($target.Host)/").SecurityZone)" }
                [ordered]@{ Host = $target.Host; Zone = "$([Security.Policy.Zone]::CreateFromUrl("https://$($target.Host)/").SecurityZone)" }
            }
        }
    }
    if ($isClient) {
        Read-Part browser_policies '' {
            foreach ($browser in 'Microsoft\Edge', 'Google\Chrome') {
                $keys = (Get-Key "HKCU:\Software\Policies\$browser"), (Get-Key "HKLM:\Software\Policies\$browser")
                foreach ($name in 'AuthServerAllowlist', 'AuthNegotiateDelegateAllowlist', 'AuthSchemes', 'DisableAuthNegotiateCnameLookup') {
                    $value = Select-Last @($keys | ForEach-Object { $_.($name -replace 'Allow', 'White'); $_.$name })
                    if ($value) { [ordered]@{ Browser = $browser -replace '.*\\'; Name = $name; Value = $value } }
                }
            }
            foreach ($name in 'SPNEGO', 'Delegated') {
                $keys = 'HKCU', 'HKLM' | ForEach-Object { Get-Key "${_}:\Software\Policies\Mozilla\Firefox\Authentication\$name" }
                $value = @($keys | ForEach-Object { $key = $_; Get-ValueName $key | ForEach-Object { $key.$_ } }) -join ','
                if ($value) { [ordered]@{ Browser = 'Firefox'; Name = $name; Value = $value } }
            }
        }
        Read-Part credential_guard '' {
            $guard = Get-CimInstance -Namespace root\Microsoft\Windows\DeviceGuard -ClassName Win32_DeviceGuard -ErrorAction Stop
            [ordered]@{ IsRunning = 1 -in $guard.SecurityServicesRunning }
        }
        # Java installs another klist. Without arguments, that of Windows lists names and flags, and changes nothing.
        Read-Part tickets '' { & "$env:windir/System32/klist.exe" | Where-Object { $_ } | ForEach-Object { "$_" } }
    }
    $Accounts += @(@($Found.services) + @($Found.web_applications) | ForEach-Object { $_.Account } |
            Where-Object { $_ -match '[\\@]' -and $_ -notmatch '^(NT[ -]|AUTORI|\.\\)' -and $_ -notlike "$Computer\*" })
}

#---- The directory -----------------------------------------------------------------------------------------
$Connections = @{}

function Search-Directory($DnsName, $Base, $Filter, $Attributes, $Scope = 'Subtree', $Port = 389) {
    $address = "$(if ($Server -and $DnsName -eq $Domain) { $Server } else { $DnsName }):$Port"
    if (-not $Connections[$address]) {
        try {
            $connection = New-Object -TypeName System.DirectoryServices.Protocols.LdapConnection -ArgumentList $address
            $connection.SessionOptions.ProtocolVersion = 3
            $connection.SessionOptions.ReferralChasing = 'None'
            # PowerShell on Linux refuses these two, and Kerberos encrypts there without them.
            if ($env:OS) { $connection.SessionOptions.Signing = $true; $connection.SessionOptions.Sealing = $true }
            $connection.Bind()
            # The search for nested groups takes longer than the usual 30 s in a large directory.
            $connection.Timeout = [timespan]'00:10:00'
            $Connections[$address] = $connection
        } catch { $Connections[$address] = "no logon at ${address}: $($_.Exception.GetBaseException().Message)" }
    }
    if ($Connections[$address] -is [string]) { throw $Connections[$address] }
    $request = New-Object -TypeName System.DirectoryServices.Protocols.SearchRequest -ArgumentList $Base, $Filter, $Scope, ([string[]]$Attributes)
    if ('nTSecurityDescriptor' -in $Attributes) {
        $null = $request.Controls.Add((New-Object -TypeName System.DirectoryServices.Protocols.SecurityDescriptorFlagControl -ArgumentList 'Dacl'))
    }
    $Connections[$address].SendRequest($request).Entries
}
function Get-Text($Entry, $Name) {
    if (@($Entry.Attributes.AttributeNames) -like "$Name;range=*") { throw "$Name has more values than one answer holds" }
    if ($Entry.Attributes.Contains($Name)) { $Entry.Attributes[$Name].GetValues([string]) }
}
function Get-Binary($Entry, $Name) {
    if ($Entry.Attributes.Contains($Name)) { , $Entry.Attributes[$Name].GetValues([byte[]])[0] }
}
function Format-Filter($Text) {
    $Text -replace '\\', '\5c' -replace '\*', '\2a' -replace '\(', '\28' -replace '\)', '\29'
}
function Format-Base($DnsName) { 'DC=' + ($DnsName -replace '\.', ',DC=') }
function Format-DnsName($Path) { $Path -replace '^.*?(?<![^,])DC=' -replace ',DC=', '.' }
function Format-Sid([byte[]]$Bytes, $At = 0) {
    $parts = for ($n = 0; $n -lt $Bytes[$At + 1]; $n++) { [BitConverter]::ToUInt32($Bytes, $At + 8 + 4 * $n) }
    "S-1-$($Bytes[$At + 7])-$($parts -join '-')"
}

# Reads the names of a domain and of its forest, and its trusts, once.
$Opened = @{}; $DnsNames = @{}; $DomainOfSid = @{}
function Open-Domain($DnsName) {
    if ($Opened.Contains($DnsName)) { return }
    $Opened[$DnsName] = $null
    Read-Part domains $DnsName {
        $root = Search-Directory $DnsName '' '(objectClass=*)' ('rootDomainNamingContext', 'configurationNamingContext') Base
        $forest = Format-DnsName (Get-Text $root rootDomainNamingContext)
        $partitions = "CN=Partitions,$(Get-Text $root configurationNamingContext)"
        foreach ($entry in Search-Directory $DnsName $partitions '(nETBIOSName=*)' ('nETBIOSName', 'dnsRoot')) {
            $name, $short = "$(Get-Text $entry dnsRoot)", "$(Get-Text $entry nETBIOSName)"
            $DnsNames[$name] = $name; $DnsNames[$short] = $name
            [ordered]@{ Name = $name; NetbiosName = $short; Forest = $forest }
        }
        $own = Search-Directory $DnsName (Format-Base $DnsName) '(objectClass=*)' objectSid Base
        $DomainOfSid[(Format-Sid (Get-Binary $own objectSid))] = $DnsName
        $Opened[$DnsName] = $forest
    }
    if (-not $Opened[$DnsName]) { return }
    Read-Part trusts $DnsName {
        $names = 'trustPartner', 'flatName', 'trustDirection', 'trustType', 'trustAttributes', 'securityIdentifier', 'msDS-TrustForestTrustInfo'
        foreach ($entry in Search-Directory $DnsName "CN=System,$(Format-Base $DnsName)" '(objectClass=trustedDomain)' $names) {
            $partner, $sid, $routing = "$(Get-Text $entry trustPartner)", (Get-Binary $entry securityIdentifier), (Get-Binary $entry msDS-TrustForestTrustInfo)
            $DnsNames[$partner] = $partner; $DnsNames["$(Get-Text $entry flatName)"] = $partner
            if ($sid) { $DomainOfSid[(Format-Sid $sid)] = $partner }
            [ordered]@{
                Domain = $DnsName; Partner = $partner; NetbiosName = "$(Get-Text $entry flatName)"; Direction = [int](Get-Text $entry trustDirection)
                Type = [int](Get-Text $entry trustType); Attributes = [int](Get-Text $entry trustAttributes); Routing = "$routing"
            }
        }
    }
    Open-Domain $Opened[$DnsName]
}

# Returns the domain that a prefix or a DNS suffix means. A suffix that is no domain belongs to the chain's own.
function Resolve-Domain($Written) {
    if (-not $Written) { return $Domain }
    foreach ($trust in @($Found.trusts)) {
        if (-not $DnsNames[$Written] -and $Written -like "*.$($trust.Partner)") { Open-Domain $trust.Partner }
    }
    if ($DnsNames[$Written]) { return $DnsNames[$Written] }
    if ($Written -like '*.*') { return $Domain }
    foreach ($name in $DnsNames.Values) { if (($name -replace '\..*') -eq $Written) { return $name } }
    throw "$Domain knows no domain $Written"
}

# Names an account or group as domain\name. Groups that callboard knows have other names in other languages.
function Format-Principal($Sid, $Name) {
    $known = @{ 'S-1-1-0' = 'Everyone'; 'S-1-5-11' = 'Authenticated Users'; 'S-1-5-32-560' = 'Windows Authorization Access Group' }
    if ($known[$Sid]) { return $known[$Sid] }
    $owner = $DomainOfSid[($Sid -replace '-\d+$')]
    if (-not $owner) { return "$(Select-Last @($Sid, $Name))" }
    $Name = Select-Last @($Name, @{ '513' = 'Domain Users'; '515' = 'Domain Computers'; '525' = 'Protected Users' }[($Sid -replace '.*-')])
    if (-not $Name) { $Name = Search-Directory $owner (Format-Base $owner) "(objectSid=$Sid)" sAMAccountName | ForEach-Object { Get-Text $_ sAMAccountName } }
    # Without a name, the account was deleted.
    if ($Name) { "$owner\$Name" }
}

# Lists to whom a security descriptor grants an extended right (MS-DTYP 2.4.4 to 2.4.6).
function Get-Trustee([byte[]]$Descriptor, [guid]$Right = [guid]::Empty) {
    if (-not $Descriptor) { return }
    $list = [BitConverter]::ToInt32($Descriptor, 16)
    if (-not $list) { throw 'its permissions have no list' }
    $next = $list + 8
    for ($left = [BitConverter]::ToUInt16($Descriptor, $list + 4); $left; $left--) {
        $at = $next; $next += [BitConverter]::ToUInt16($Descriptor, $at + 2)
        $type, $sid = $Descriptor[$at], ($at + 8)
        $applies = -not ($Descriptor[$at + 1] -band 8) -and ([BitConverter]::ToInt32($Descriptor, $at + 4) -band 0x10000100)
        if ($type -in 5, 6) {
            $has = $Descriptor[$at + 8]
            if ($has -band 1) { $applies = $applies -and [guid][byte[]]$Descriptor[($at + 12)..($at + 27)] -eq $Right }
            $sid += 4 + 16 * ($has -band 1) + 8 * ($has -band 2)
        }
        if (-not $applies) { continue }
        if ($type -notin 0, 5) { throw 'its permissions deny somebody or have a condition' }
        Format-Principal (Format-Sid $Descriptor $sid)
    }
}

# This matching rule follows groups within groups.
function Find-Group($DnsName, $Member) {
    Search-Directory $DnsName (Format-Base $DnsName) "(member:1.2.840.113556.1.4.1941:=$(Format-Filter $Member))" ('sAMAccountName', 'objectSid')
}
filter Format-Group { Format-Principal (Format-Sid (Get-Binary $_ objectSid)) (Get-Text $_ sAMAccountName) }

$ReadAccounts = @{}
function Get-Account($Path) {
    if ($ReadAccounts[$Path]) { return }
    $owner = Format-DnsName $Path
    Open-Domain $owner
    $names = 'sAMAccountName', 'objectClass', 'objectSid', 'primaryGroupID', 'userAccountControl', 'servicePrincipalName', 'pwdLastSet',
        'msDS-AllowedToDelegateTo', 'msDS-AllowedToActOnBehalfOfOtherIdentity', 'msDS-SupportedEncryptionTypes',
        'msDS-User-Account-Control-Computed', 'accountExpires'
    $entry = Search-Directory $owner $Path '(objectClass=*)' $names Base
    if (-not (Get-Text $entry userAccountControl)) { throw 'you may not read its attributes' }
    $base, $domainSid = (Format-Base $owner), ((Format-Sid (Get-Binary $entry objectSid)) -replace '-\d+$')
    $groups = @(); $groupError = $null
    try { $groups = @(Find-Group $owner $Path) } catch { $groupError = $_ }
    $primary = "$domainSid-$(Get-Text $entry primaryGroupID)"
    # The group of read-only domain controllers came with Windows Server 2008, as AES did.
    $aesSince = Search-Directory $owner $base "(objectSid=$domainSid-521)" whenCreated | ForEach-Object { Get-Text $_ whenCreated }
    $passwordSet = [long](Get-Text $entry pwdLastSet)
    $account = [ordered]@{
        Name                   = "$owner\$(Get-Text $entry sAMAccountName)"
        Class                  = Select-Last @(Get-Text $entry objectClass)
        Control                = [int](Get-Text $entry userAccountControl)
        Spns                   = [string[]]@(Get-Text $entry servicePrincipalName)
        DelegatesTo            = [string[]]@(Get-Text $entry msDS-AllowedToDelegateTo)
        Groups                 = [string[]]@(@($groups | Format-Group) + (Format-Principal $primary))
        EncryptionTypes        = [int](Get-Text $entry msDS-SupportedEncryptionTypes)
        PasswordIsOlderThanAes = $passwordSet -gt 0 -and [DateTime]::FromFileTimeUtc($passwordSet).ToString('yyyyMMdd', [cultureinfo]::InvariantCulture) -lt "$aesSince".PadRight(8).Substring(0, 8).Trim()
    }
    $computed, $expires = (Get-Text $entry msDS-User-Account-Control-Computed), (Get-Text $entry accountExpires)
    if ($computed) { $account.ComputedControl = [int]$computed }
    if ($expires) { $account.IsExpired = [long]$expires -gt 0 -and [long]$expires -lt [DateTime]::UtcNow.ToFileTimeUtc() }
    $sids = @(@($groups) + $entry | ForEach-Object { Format-Sid (Get-Binary $_ objectSid) }) + $primary
    $ReadAccounts[$Path] = @{ Account = $account; Domain = $owner; Sids = $sids; Paths = @($groups | ForEach-Object { $_.DistinguishedName }) + $Path }
    # The account is kept even if its groups, or one of the two lists below, cannot be read.
    if ($groupError) { $account.Groups = $null }
    $account
    if ($groupError) { $groupError }
    $account.AcceptsDelegationFrom = [string[]]@(Get-Trustee (Get-Binary $entry msDS-AllowedToActOnBehalfOfOtherIdentity))
    if ($Found.trusts | Where-Object { $_.Attributes -band 0x10 }) {
        $descriptor = Get-Binary (Search-Directory $owner $Path '(objectClass=*)' nTSecurityDescriptor Base) nTSecurityDescriptor
        if (-not $descriptor) { throw 'you may not read its permissions' }
        $account.AllowedToAuthenticate = [string[]]@(Get-Trustee $descriptor '68b1d179-0d15-4d4f-ab71-46152e79a7bc' | Select-Object -Unique)
    }
}

if ($Only -ne 'Computer') {
    Read-Part domains '' {
        if (-not $Domain) { throw 'the chain file names no domain, and you are not logged on to one' }
        Add-Type -AssemblyName System.DirectoryServices.Protocols -ErrorAction Stop
        Open-Domain $Domain
    }
}
if ($Domain -and $Opened[$Domain]) {
    foreach ($written in @($Accounts | Select-Object -Unique)) {
        Read-Part accounts $written {
            $prefix, $name = if ($written -match '^(.*)\\(.*)$') { $Matches[1], $Matches[2] }
            elseif ($written -match '^(.*)@(.*)$') { $Matches[2], $Matches[1] } else { '', $written }
            $owner = Resolve-Domain $prefix
            Open-Domain $owner
            $filter = "(&(objectClass=user)(|(sAMAccountName=$(Format-Filter $name))(sAMAccountName=$(Format-Filter $name)`$)))"
            $entries = @(Search-Directory $owner (Format-Base $owner) $filter sAMAccountName)
            if (-not $entries) { throw "$owner has no account with this logon name" }
            foreach ($entry in $entries) { Get-Account $entry.DistinguishedName }
        }
    }
    # One search of a global catalog covers a forest. It finds each port and each DNS suffix of a host.
    $starts = @($Targets | ForEach-Object { foreach ($class in $_.Classes) { "$class/$($_.Host -replace '\..*')" } } | Sort-Object -Unique)
    $filter = "(|$(-join @($starts | ForEach-Object { $start = Format-Filter $_; '', '.*', ':*' | ForEach-Object { "(servicePrincipalName=$start$_)" } })))"
    foreach ($forest in @($Opened.Values | Where-Object { $_ -and $starts } | Sort-Object -Unique)) {
        Read-Part spn_searches $forest {
            $catalog = if ($Opened[$Domain] -eq $forest -and $Server) { $Domain } else { $forest }
            $gaps = $Found.not_read.Count
            foreach ($entry in Search-Directory $catalog '' $filter sAMAccountName Subtree 3268) {
                Read-Part accounts (Get-Text $entry sAMAccountName) { Get-Account $entry.DistinguishedName }
            }
            if ($Found.not_read.Count -eq $gaps) { [ordered]@{ Forest = $forest; Starts = [string[]]$starts } }
        }
    }
    # A group of another domain has an account by its name within one forest, and by its SID from another.
    foreach ($read in @($ReadAccounts.Values | Where-Object { $_.Account.Groups })) {
        foreach ($other in @($Opened.Keys | Where-Object { $Opened[$_] -and $_ -ne $read.Domain })) {
            Read-Part groups "$($read.Account.Name) in $other" {
                $members = $read.Paths + @($read.Sids | ForEach-Object { "CN=$_,CN=ForeignSecurityPrincipals,$(Format-Base $other)" })
                $anyMember = "(|$(-join @($members | ForEach-Object { "(member=$(Format-Filter $_))" })))"
                $direct = @(Search-Directory $other (Format-Base $other) $anyMember ('sAMAccountName', 'objectSid'))
                $all = $direct + @($direct | ForEach-Object { Find-Group $other $_.DistinguishedName })
                $read.Account.Groups = [string[]]@($read.Account.Groups + @($all | Format-Group) | Select-Object -Unique)
            }
        }
    }
}

#---- The file ----------------------------------------------------------------------------------------------
$now = [DateTime]::UtcNow.ToString('yyyyMMdd-HHmmss', [cultureinfo]::InvariantCulture)
$about = [ordered]@{ Name = $Computer; User = "$env:USERDOMAIN\$env:USERNAME"; Domain = "$Domain"; Time = $now }
$parts = foreach ($part in @($Found.Keys)) {
    $lines = @($Found[$part] | ForEach-Object { "`r`n    " + (ConvertTo-Json -InputObject $_ -Compress) })
    "  `"$part`": [$($lines -join ',')]"
}
$text = "{`r`n  `"schema`": `"chain-facts/1`",`r`n  `"computer`": $(ConvertTo-Json -InputObject $about -Compress),`r`n$($parts -join ",`r`n")`r`n}`r`n"
if ($Print) { return $text }
# An error can skip the assignment, and your session may have a variable of this name.
$file = $null
$file = New-Item -ItemType File -Path (Join-Path -Path $Folder -ChildPath "callboard-chain-$Computer-$now.json") -Value $text
if (-not $file) { 'No file was written. Name a folder that exists, and that you can write to: -Folder PATH'; exit 2 }
foreach ($gap in $Found.not_read) { "Not read: $("$($gap.Part) $($gap.Subject)".Trim()): $($gap.Reason)" }
"Wrote $($file.FullName)"
"Next: callboard import $ChainFile $($file.Name) -o FOLDER"
