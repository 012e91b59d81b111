//! The longer commands of the causes, and those that several share. They only read.

/// Reads the state of a computer's secure channel. `/sc_verify` would rebuild a broken one, and the user may be
/// in another domain than the computer.
pub(super) const READ_SECURE_CHANNEL: &str =
    r#"nltest "/sc_query:$((Get-CimInstance Win32_ComputerSystem).Domain)""#;

/// Reads the value that applies to a site, from whichever file sets it.
pub const READ_IIS_AUTHENTICATION: &str = r#"Get-WebConfiguration system.webServer/security/authentication/windowsAuthentication "IIS:\Sites\$(Read-Host Site)" | Format-List PSPath, Location, enabled, use*, @{ n = 'providers'; e = { $_.providers.Collection.value } }"#;
/// Shows each SPN that a program on Linux asks for.
pub const TRACE_KERBEROS: &str = "env KRB5_TRACE=/dev/stderr PROGRAM";
/// With `-FilterHashtable`, missing rights would look like an empty log.
pub const READ_REFUSED_LOGONS: &str = "Get-WinEvent -LogName Security -FilterXPath '*[System[EventID=4625]]' -MaxEvents 5 | Format-List Message";
pub(super) const READ_ALLOWED_CIPHERS: &str =
    r"Get-ItemProperty HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Policies\System\Kerberos\Parameters";
pub(super) const READ_LOGINS: &str = "sqlcmd -S {instance} -E -N -C -Q 'SELECT name, IS_SRVROLEMEMBER(''securityadmin'') AS sees_all, is_disabled FROM sys.server_principals'";
pub(super) const READ_CONNECTIONS: &str = "sqlcmd -S {instance} -E -N -C -Q 'SELECT @@SERVERNAME AS server_name, local_net_address, client_net_address, net_transport, auth_scheme FROM sys.dm_exec_connections'";
pub const READ_CLOCK: &str =
    r#"w32tm /stripchart "/computer:$((Get-CimInstance Win32_ComputerSystem).Domain)" /samples:1 /dataonly"#;
pub const READ_IMPERSONATION: &str = r#"Get-WebConfiguration system.web/identity "IIS:\Sites\$(Read-Host Site)" | Format-List PSPath, Location, imp*, user*"#;
pub(super) const READ_SQL_ALIASES: &str = r"Get-ItemProperty HKLM:\SOFTWARE\Microsoft\MSSQLServer\Client\ConnectTo, HKLM:\SOFTWARE\WOW6432Node\Microsoft\MSSQLServer\Client\ConnectTo -ErrorAction Ignore";
pub(super) const READ_EXTENDED_PROTECTION: &str = r"Get-ItemProperty 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server\*\MSSQLServer\SuperSocketNetLib' | Format-List PSPath, ExtendedProtection";
/// Asks a domain controller, because a server answers for its own name without DNS.
pub(super) const IS_OWN_ADDRESS: &str = "Resolve-DnsName {host} -DnsOnly -Server (Get-CimInstance Win32_ComputerSystem).Domain | Where-Object { $_.Section -eq 'Answer' -and $_.IPAddress } | ForEach-Object { $_.IPAddress -in (Get-NetIPAddress).IPAddress }";
/// Prints for each process of the service account whether it is older than the password.
pub(super) const IS_PASSWORD_NEWER: &str = "Invoke-Command -ComputerName {server} { Get-Process -IncludeUserName } | Where-Object UserName -like {key-pattern} | ForEach-Object { $_.StartTime -lt ({get-key} -Properties PasswordLastSet).PasswordLastSet }";
