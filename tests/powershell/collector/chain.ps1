# Runs the script of `hop --collector` on three made-up computers, after checking that it only reads and that
# Windows PowerShell 5.1 has all that it uses. Its directory part runs against a real server in tests/kdc-lab.
#   pwsh -File chain.ps1 SCRIPT FOLDER
using namespace System.Management.Automation.Language
param([string]$Script, [string]$Folder)
$ErrorActionPreference = 'Stop'; $ProgressPreference = 'SilentlyContinue'

$text = Get-Content -LiteralPath $Script -Raw
. "$PSScriptRoot/../checker/compat.ps1"
$tree = [Parser]::ParseInput($text, [ref]$null, [ref]$null)
$own = $tree.FindAll({ $args[0] -is [FunctionDefinitionAst] }, $true).Name
$allowed = $own + 'Get-CimInstance', 'Get-Content', 'Get-ItemProperty', 'Test-Path', 'Resolve-DnsName', 'Test-NetConnection', 'Add-Type', 'ConvertTo-Json',
    'ForEach-Object', 'Join-Path', 'Select-Object', 'Sort-Object', 'Where-Object', 'Set-StrictMode', 'Write-Progress'
$methods = 'Add', 'Bind', 'Contains', 'CreateFromUrl', 'ExpandEnvironmentVariables', 'FromFileTimeUtc', 'GetAttribute', 'GetBaseException',
    'GetValues', 'PadRight', 'SendRequest', 'StartsWith', 'Substring', 'ToFileTimeUtc', 'ToInt32', 'ToString', 'ToUInt16', 'ToUInt32', 'Trim'
$others = '^(& \$Command 2>&1|& "\$env:windir/System32/klist.exe"|New-Item -ItemType File -Path \(.*\) -Value \$text|' +
    'nltest "/sc_query:[^" ]*"|w32tm /stripchart "/computer:[^" ]*" /samples:1 /dataonly|' +
    'New-Object -TypeName System.DirectoryServices.Protocols.(LdapConnection|SearchRequest|SecurityDescriptorFlagControl) .*)$'
# The checker's lists lack these parts of Windows.
$findings = @(Find-Incompatible $text @('5.1') @('2016') | Where-Object Text -notmatch '^(Resolve-DnsName|Test-NetConnection|nltest|w32tm) ') + @($tree.FindAll({
            $node = $args[0]
            $node -is [FileRedirectionAst] -or
            ($node -is [CommandAst] -and $node.GetCommandName() -notin $allowed -and $node.Extent.Text -notmatch $others) -or
            ($node -is [InvokeMemberExpressionAst] -and "$($node.Member)" -notin $methods)
        }, $true).Extent.Text | Where-Object { $_ })
if ($findings) { throw ($findings | Out-String) }

function Get-CimInstance($ClassName, $Namespace) { $global:Machine[$ClassName] }
function Get-ItemProperty($LiteralPath) { [pscustomobject]($global:Machine[$LiteralPath] + @{ PSPath = $LiteralPath }) }
function Test-Path($LiteralPath) {
    if ($LiteralPath -like 'HK*') { $global:Machine.Contains($LiteralPath) } else { Microsoft.PowerShell.Management\Test-Path -LiteralPath $LiteralPath }
}
function Resolve-DnsName($Name, $Type) {
    if ($Name -like 'shop.*') { [pscustomobject]@{ Type = 'CNAME'; NameHost = 'farm.contoso.example' } }
    [pscustomobject]@{ Type = 'A'; IPAddress = '192.0.2.1' }
}
function Test-NetConnection($ComputerName, $Port) { @{ TcpTestSucceeded = $Port -eq 88 } }
function nltest { 'Flags: 0', 'Trusted DC Connection Status Status = 0 0x0 NERR_Success' }
function w32tm { 'Tracking contoso.example [192.0.2.1:123].', 'Collecting 1 samples.', '09:00:00, -412.0312000s' }
function Invoke-On($Name, $Machine, $Files) {
    $global:Machine = $Machine
    $env:OS = 'Windows_NT'; $env:COMPUTERNAME = $Name; $env:USERDOMAIN = 'CONTOSO'; $env:USERNAME = 'anna'
    $env:windir = "$Folder/$Name"
    foreach ($file in $Files.Keys) { $null = New-Item -Force -Path "$env:windir/$file" -Value $Files[$file] }
    $klist = "$env:windir/System32/klist.exe"
    if ($Files.Contains('System32/klist.exe')) { chmod +x $klist }
    & $Script -Folder $Folder -Only Computer
    Remove-Item -Recurse -Force $env:windir
}

Invoke-On WS1 @{
    Win32_DeviceGuard                          = @{ SecurityServicesRunning = 1, 2 }
    'HKLM:\Software\Policies\Microsoft\Edge'   = @{ AuthServerAllowlist = '*.contoso.example'; ProxyPassword = 'SECRET' }
} @{
    'System32/klist.exe' = @'
#!/bin/sh
echo 'Aktuelle Anmelde-ID ist 0:0x5e3d69

#0>	Client: anna @ CONTOSO.EXAMPLE
	Server: krbtgt/CONTOSO.EXAMPLE @ CONTOSO.EXAMPLE
	Ticketkennzeichen 0x40e10000 -> forwardable renewable initial pre_authent name_canonicalize
#1>	Client: anna @ CONTOSO.EXAMPLE
	Server: HTTP/farm.contoso.example @ CONTOSO.EXAMPLE
	Ticketkennzeichen 0x40a10000 -> forwardable renewable pre_authent name_canonicalize'
'@
}
Invoke-On WEB1 @{
    'HKLM:\SOFTWARE\Microsoft\MSSQLServer\Client\ConnectTo' = @{ orders = 'DBMSSOCN,DB1.contoso.example,50001' }
} @{
    'System32/inetsrv/w3wp.exe'                      = ''
    'shop/web.config'                                = '<configuration><connectionStrings><add connectionString="SECRET"/></connectionStrings><system.web><identity impersonate="true"/></system.web></configuration>'
    'System32/inetsrv/config/applicationHost.config' = @'
<configuration>
  <system.applicationHost>
    <applicationPools>
      <add name="DefaultAppPool"/>
      <add name="Store"><processModel identityType="SpecificUser" userName="CONTOSO\svc-web" password="SECRET"/></add>
      <applicationPoolDefaults><processModel identityType="ApplicationPoolIdentity"/></applicationPoolDefaults>
    </applicationPools>
    <sites>
      <site name="Default Web Site"><application path="/"/><bindings><binding protocol="http" bindingInformation="*:80:"/></bindings></site>
      <site name="Store">
        <application path="/" applicationPool="Store"><virtualDirectory path="/" physicalPath="%windir%/shop"/></application>
        <bindings><binding protocol="https" bindingInformation="*:443:shop.contoso.example"/></bindings>
      </site>
    </sites>
  </system.applicationHost>
  <system.webServer><security><authentication>
    <windowsAuthentication enabled="false"><providers><add value="Negotiate"/><add value="NTLM"/></providers></windowsAuthentication>
  </authentication></security></system.webServer>
  <location path="Store"><system.webServer><security><authentication>
    <windowsAuthentication enabled="true" useAppPoolCredentials="true"><providers><remove value="NTLM"/></providers></windowsAuthentication>
  </authentication></security></system.webServer></location>
</configuration>
'@
}
$sql = 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server'
Invoke-On DB1 @{
    Win32_ComputerSystem = @{ PartOfDomain = $true; Domain = 'contoso.example' }
    Win32_Service = @(
        @{ Name = 'MSSQL$SALES'; StartName = 'CONTOSO\svc-sales'; PathName = '"C:\SQL\sqlservr.exe" -sSALES' }
        @{ Name = 'SQLServerReportingServices'; StartName = 'NT SERVICE\SQLServerReportingServices'; PathName = "`"$Folder/DB1/SSRS/RSHostingService/RSHostingService.exe`"" }
        @{ Name = 'Backup'; StartName = 'LocalSystem'; PathName = 'backup.exe SECRET' })
    "$sql\Instance Names\SQL"                                    = @{ SALES = 'MSSQL16.SALES' }
    "$sql\MSSQL16.SALES\MSSQLServer\SuperSocketNetLib\Tcp"       = @{ Enabled = 1; ListenOnAllIPs = 1 }
    "$sql\MSSQL16.SALES\MSSQLServer\SuperSocketNetLib\Tcp\IPAll" = @{ TcpPort = ''; TcpDynamicPorts = '50001' }
} @{
    'SSRS/RSHostingService/RSHostingService.exe' = ''
    'SSRS/ReportServer/rsreportserver.config'    = '<Configuration><Dsn>SECRET</Dsn><Authentication><AuthenticationTypes><!-- x --><RSWindowsNTLM/></AuthenticationTypes></Authentication></Configuration>'
}
