//! The longer commands of the causes, and those that several share. They only read.

/// Reads the state of a computer's secure channel. `/sc_verify` would rebuild a broken one, and the user may be
/// in another domain than the computer.
pub(super) const READ_SECURE_CHANNEL: &str =
    r#"nltest "/sc_query:$((Get-CimInstance Win32_ComputerSystem).Domain)""#;

pub(crate) const READ_IIS_AUTHENTICATION: &str = r"Select-String -Path $env:windir\system32\inetsrv\config\applicationHost.config -Pattern '<windowsAuthentication' -Context 0, 4";
/// Shows each SPN that a program on Linux asks for.
pub(crate) const TRACE_KERBEROS: &str = "env KRB5_TRACE=/dev/stderr PROGRAM";
pub(super) const READ_REFUSED_LOGONS: &str =
    "Get-WinEvent -FilterHashtable @{ LogName = 'Security'; Id = 4625 } -MaxEvents 5 | Format-List Message";
pub(super) const READ_ALLOWED_CIPHERS: &str =
    r"Get-ItemProperty HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Policies\System\Kerberos\Parameters";
pub(super) const READ_LOGINS: &str =
    "sqlcmd -S {instance} -E -C -Q 'SELECT name, is_disabled FROM sys.server_principals'";
pub(super) const READ_CONNECTIONS: &str = "sqlcmd -S {instance} -E -C -Q 'SELECT @@SERVERNAME AS server_name, local_net_address, client_net_address, net_transport, auth_scheme FROM sys.dm_exec_connections'";
pub(crate) const READ_CLOCK: &str =
    r#"w32tm /stripchart "/computer:$((Get-CimInstance Win32_ComputerSystem).Domain)" /samples:1 /dataonly"#;
pub(crate) const READ_IMPERSONATION: &str =
    r"Get-ChildItem C:\inetpub -Recurse -Filter web.config | Select-String impersonate";
pub(super) const READ_SQL_ALIASES: &str = r"Get-ItemProperty HKLM:\SOFTWARE\Microsoft\MSSQLServer\Client\ConnectTo, HKLM:\SOFTWARE\WOW6432Node\Microsoft\MSSQLServer\Client\ConnectTo -ErrorAction Ignore";
pub(super) const READ_EXTENDED_PROTECTION: &str = r"Get-ItemProperty 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server\*\MSSQLServer\SuperSocketNetLib' | Format-List PSPath, ExtendedProtection";
pub(super) const IS_OWN_ADDRESS: &str =
    "[bool](Get-NetIPAddress | Where-Object IPAddress -in (Resolve-DnsName {host}).IPAddress)";
/// Prints for each process of the service account whether it is older than the password.
pub(super) const IS_PASSWORD_NEWER: &str = "Invoke-Command -ComputerName {server} { Get-Process -IncludeUserName } | Where-Object UserName -like {key-pattern} | ForEach-Object { $_.StartTime -lt ({get-key} -Properties PasswordLastSet).PasswordLastSet }";
