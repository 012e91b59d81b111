//! Kerberos errors and events.

use callboard_validator::finding::Grade::{Documented, Observed};

use super::source::{KDC, KERBEROS};
use super::{Code, Entry, blocks};

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        id: "STATUS_NOT_SUPPORTED",
        title: "the service account has no delegation rights",
        codes: &[Code::NtStatus(0xC000_00BB), Code::Name("STATUS_NOT_SUPPORTED")],
        cause: "With KDC_ERR_BADOPTION, it means that the service asked for a ticket for the user, but its msDS-AllowedToDelegateTo is empty. It did not ask for resource-based delegation.",
        rules: &["DEL001", "DEL002"],
        fix: "For SSIS, avoid the double hop (DEL001), because Microsoft does not support delegation for it. For another service, add the exact target SPN on the Delegation tab of its account.",
        powershell: blocks! {
            "To see the allowed SPNs of a computer account", on "a computer with the ActiveDirectory module": [
                "(Get-ADComputer -Identity 'SSISV' -Properties 'msDS-AllowedToDelegateTo').'msDS-AllowedToDelegateTo'",
            ]
        },
        ..Entry::of(Documented, &["delegation:D-20", "delegation:D-22", "delegation:10"])
    },
    Entry {
        id: "STATUS_NO_MATCH",
        title: "the service account cannot delegate to this SPN",
        codes: &[Code::NtStatus(0xC000_0272), Code::Name("STATUS_NO_MATCH")],
        cause: "With KDC_ERR_BADOPTION, it means that the requested SPN is not in msDS-AllowedToDelegateTo. Host name, port and instance must match exactly. It can also mean that the user's ticket is not forwardable.",
        rules: &["DEL001", "DEL002"],
        fix: "Add the exact SPN on the Delegation tab of the service account, such as MSSQLSvc/sqlv1.contoso.com:1433. For SSIS, avoid the double hop instead (DEL001).",
        powershell: blocks! {
            "To see the allowed SPNs of a computer account", on "a computer with the ActiveDirectory module": [
                "(Get-ADComputer -Identity 'SSISV' -Properties 'msDS-AllowedToDelegateTo').'msDS-AllowedToDelegateTo'",
            ]
        },
        ..Entry::of(Documented, &["delegation:D-20", "delegation:D-21", "delegation:D-27", "delegation:10"])
    },
    Entry {
        id: "STATUS_NOT_FOUND",
        title: "the target account does not allow delegation from this service",
        codes: &[Code::NtStatus(0xC000_0225), Code::Name("STATUS_NOT_FOUND")],
        cause: "With KDC_ERR_BADOPTION, it means that msDS-AllowedToActOnBehalfOfOtherIdentity of the target does not list the service account. On Windows Server 2012 and later, you also get it when no delegation is configured at all.",
        rules: &["DEL001", "DEL002"],
        fix: "For SSIS, avoid the double hop (DEL001). For another service, allow its account on the account that owns the target SPN.",
        powershell: blocks! {
            "To see who can delegate to the target account", on "a computer with the ActiveDirectory module": [
                "Get-ADUser -Identity 'sqlsvc' -Properties PrincipalsAllowedToDelegateToAccount",
            ]
        },
        ..Entry::of(Documented, &["delegation:D-22", "delegation:D-24", "delegation:10"])
    },
    Entry {
        id: "STATUS_ACCOUNT_RESTRICTION",
        title: "the user's ticket cannot be delegated, or the account is restricted",
        codes: &[Code::NtStatus(0xC000_006E), Code::Name("STATUS_ACCOUNT_RESTRICTION")],
        cause: "With KDC_ERR_BADOPTION, the ticket is not forwardable. The user is marked as sensitive or is in Protected Users, or the client used NTLM and the service lacks \"Use any authentication protocol\". At a logon, it means another account restriction.",
        rules: &["DEL001", "DEL002"],
        fix: "Check the user's account first, then whether the client used Kerberos. Sensitive and protected users should work on the server itself.",
        powershell: blocks! {
            "To see the account", on "a computer with the ActiveDirectory module": [
                "Get-ADUser -Identity 'dba' -Properties AccountNotDelegated, MemberOf",
            ]
        },
        ..Entry::of(Documented, &["delegation:D-23", "delegation:D-21", "delegation:D-25", "delegation:10"])
    },
    Entry {
        id: "KDC_ERR_BADOPTION",
        title: "the domain controller refused delegation",
        codes: &[Code::Name("KDC_ERR_BADOPTION"), Code::Kerberos(13)],
        cause: "A service asked for a ticket for a user, and is not allowed to. Delegation is not configured for this SPN, or the user's ticket is not forwardable or was issued for another account.",
        rules: &["DEL001", "DEL002"],
        fix: "Look up the extended error in the same event: 0xC00000BB, 0xC0000272, 0xC0000225 or 0xC000006E. After a change, restart the service and log the user on again, because tickets are cached for hours.",
        ..Entry::of(
            Documented,
            &["delegation:D-20", "delegation:D-06", "delegation:D-23", "delegation:D-26", "delegation:10"],
        )
    },
    Entry {
        id: "event 3",
        title: "a Kerberos request was refused",
        codes: &[Code::Event(KERBEROS, 3)],
        cause: "Windows logs this only while Kerberos logging is on, and many such errors are normal. KDC_ERR_BADOPTION means that delegation was refused, which causes an anonymous logon at SQL Server.",
        rules: &["DEL001", "DEL002"],
        fix: "Look up the error name and the extended error from the event with `callboard explain`. Turn the logging off afterward, because it logs harmless errors too.",
        powershell: blocks! {
            "To turn the logging on", on "the computer that asks for the ticket": [
                r"reg add 'HKLM\SYSTEM\CurrentControlSet\Control\Lsa\Kerberos\Parameters' /v LogLevel /t REG_DWORD /d 1 /f",
            ]
            "To turn it off after you have reproduced the error", on "the same computer": [
                r"Remove-ItemProperty -Path 'HKLM:\SYSTEM\CurrentControlSet\Control\Lsa\Kerberos\Parameters' -Name LogLevel",
            ]
        },
        wraps: true,
        ..Entry::of(Documented, &["delegation:10"])
    },
    Entry {
        id: "KDC_ERR_S_PRINCIPAL_UNKNOWN",
        title: "the SPN is missing, or is on two accounts",
        codes: &[Code::Name("KDC_ERR_S_PRINCIPAL_UNKNOWN"), Code::Kerberos(7)],
        cause: "DNS aliases, IP addresses and the nodes of a clustered instance get no SQL Server SPN automatically. A duplicate also causes KDC event 11. The client then uses NTLM, and a double hop ends in an anonymous logon.",
        rules: &["DEL001", "SSIS015"],
        fix: "Connect by the network name. Register the SPN on the account that runs the service, and on no other. Listing an SPN for delegation does not register it.",
        powershell: blocks! {
            "To see which account has the SPN", on "any server in the domain": [
                "setspn -Q 'MSSQLSvc/sqlv1.contoso.com:1433'",
            ]
            "To register it if no account has it", on "any server, with the right to change SPNs": [
                r"setspn -S 'MSSQLSvc/sqlv1.contoso.com:1433' 'CONTOSO\sqlsvc'",
            ]
        },
        ..Entry::of(Observed, &["delegation:D-30", "delegation:D-31", "delegation:D-33", "delegation:D-40"])
    },
    Entry {
        id: "KDC_ERR_PRINCIPAL_NOT_UNIQUE",
        title: "two accounts have the same SPN (rarely reported by this name)",
        codes: &[Code::Name("KDC_ERR_PRINCIPAL_NOT_UNIQUE"), Code::Kerberos(8)],
        cause: "Older articles give this error for a duplicate SPN. Network traces show KDC_ERR_S_PRINCIPAL_UNKNOWN instead, with event 11 on the domain controller.",
        rules: &["DEL001"],
        fix: "Look for duplicates. Remove the SPN from the account that does not run the service.",
        powershell: blocks! {
            "To list duplicates in the forest", on "any server in the domain": [
                "setspn -X -F",
            ]
        },
        ..Entry::of(Observed, &["delegation:D-33"])
    },
    Entry {
        id: "event 11",
        title: "two accounts have the same SPN",
        codes: &[Code::Event(KDC, 11)],
        cause: "The domain controller found a duplicate SPN or user principal name. For an SPN, clients get KDC_ERR_S_PRINCIPAL_UNKNOWN and use NTLM instead.",
        rules: &["DEL001"],
        fix: "Find both accounts. Remove the SPN from the one that does not run the service.",
        powershell: blocks! {
            "To list duplicates in the forest", on "any server in the domain": [
                "setspn -X -F",
            ]
            "To remove the SPN from the wrong account", on "any server, with the right to change SPNs": [
                r"setspn -D 'MSSQLSvc/sqlv1.contoso.com:1433' 'CONTOSO\oldsvc'",
            ]
        },
        ..Entry::of(Documented, &["delegation:D-33", "delegation:10"])
    },
    Entry {
        id: "KRB_AP_ERR_MODIFIED",
        title: "the service cannot decrypt the ticket, usually because its SPN belongs to another account",
        texts: &["Cannot generate SSPI context", "The target principal name is incorrect"],
        codes: &[
            Code::Hresult(0x8009_0322),
            Code::Name("KRB_AP_ERR_MODIFIED"),
            Code::Kerberos(41),
            Code::Event(KERBEROS, 4),
        ],
        cause: "The ticket was issued for another account than the one that runs the service. A DNS record that points to the wrong computer, or a password that just changed, has the same effect. Windows does not fall back to NTLM.",
        rules: &["DEL001"],
        fix: "Compare the service account with the account that has the SPN. If they differ, move the SPN. For a failover cluster instance, the SPN contains the network name.",
        powershell: blocks! {
            "To see which account has the SPN", on "any server in the domain": [
                "setspn -Q 'MSSQLSvc/sqlv1.contoso.com:1433'",
            ]
            "To move it from that account to the service account", on "any server, with the right to change SPNs": [
                r"setspn -D 'MSSQLSvc/sqlv1.contoso.com:1433' 'CONTOSO\oldsvc'",
                r"setspn -S 'MSSQLSvc/sqlv1.contoso.com:1433' 'CONTOSO\sqlsvc'",
            ]
        },
        ..Entry::of(Documented, &["delegation:D-32", "delegation:D-29", "delegation:D-35", "delegation:10"])
    },
    Entry {
        id: "KDC_ERR_C_PRINCIPAL_UNKNOWN",
        title: "the domain controller does not know the user",
        codes: &[Code::Name("KDC_ERR_C_PRINCIPAL_UNKNOWN")],
        cause: "A logon, or a service that acts for a user, named an account that does not exist in this domain.",
        fix: "Check the user name and the domain. The account may be deleted, or not yet replicated.",
        powershell: blocks! {
            "To look for the account", on "a computer with the ActiveDirectory module": [
                "Get-ADUser -Identity 'dba'",
            ]
        },
        ..Entry::of(Observed, &["delegation:D-14"])
    },
    Entry {
        id: "KDC_ERR_POLICY",
        title: "a policy of the domain rejects the request",
        codes: &[Code::Name("KDC_ERR_POLICY")],
        cause: "On Windows, an authentication policy or silo, or a logon restriction, blocks the account. Samba also returns it for a disabled user, for whom Windows has KDC_ERR_CLIENT_REVOKED.",
        fix: "Check the logon restrictions and authentication policies of the account, and that it is enabled.",
        powershell: blocks! {
            "To see the account", on "a computer with the ActiveDirectory module": [
                "Get-ADUser -Identity 'dba' -Properties LogonWorkstations, logonHours",
            ]
        },
        ..Entry::of(Observed, &["delegation:D-14"])
    },
    Entry {
        id: "KRB_AP_ERR_BADMATCH",
        title: "a service asked for a user's ticket to the SPN of another account",
        codes: &[Code::Name("KRB_AP_ERR_BADMATCH")],
        cause: "With protocol transition, a service can get a user's ticket only for itself. The SPN that it named belongs to another account.",
        fix: "Register the SPN on the account that runs the service, or run the service under the account that has the SPN.",
        powershell: blocks! {
            "To list the SPNs of an account", on "any server in the domain": [
                "setspn -L 'SSISV'",
            ]
        },
        ..Entry::of(Documented, &["delegation:D-13"])
    },
    Entry {
        id: "KRB_AP_ERR_BAD_INTEGRITY",
        title: "a ticket could not be decrypted",
        codes: &[Code::Name("KRB_AP_ERR_BAD_INTEGRITY")],
        cause: "The key is wrong, because a password differs or the ticket was issued for another account. Samba 4.17 returns it when a node's account delegates a ticket for a network name. Samba 4.22 returns KDC_ERR_BADOPTION for that.",
        rules: &["DEL001"],
        fix: "Check that the service runs under the account that has the SPN, with its current password. For SSIS, avoid the double hop instead (DEL001).",
        ..Entry::of(Observed, &["delegation:D-26"])
    },
];
