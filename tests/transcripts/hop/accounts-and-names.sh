# The accounts and SPNs that `hop` derives from an estate, and the changes that it finds.

## With a domain, short names get their full form too, and full names stay as they are
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
sed -i "/^computer = /a connects-to = 'isv1.contoso.example'" ssis-own-role.toml
sed -i "/^type = \"SQL Server\"/a instance-name = 'mssqlserver'" ssis-own-role.toml
echo "[directory]
domain = 'contoso.example'" >> ssis-own-role.toml
steps() { callboard hop ssis-own-role.toml --client C1 --target msdb --as-stated --show exchanges | grep -E '^C1|client-tgs \(|s4u2proxy \('; }
steps
#> C1 (CONTOSO\dba at WS1) to msdb of SQLV1
#>     3. client-tgs (TGS-REQ): dba -> RPCSS/isv1.contoso.example as dba, kerberos: allowed
#>     6. s4u2proxy (TGS-REQ, S4U2Proxy): N2$ -> MSSQLSvc/SQLV1.contoso.example:1433 as dba, kerberos: refused: the service's account is not allowed to delegate to this SPN
sed -i "/^type = \"SQL Server\"/a virtual-server-name = 'sqlv1.contoso.example'" ssis-own-role.toml
steps
#> C1 (CONTOSO\dba at WS1) to msdb of sqlv1
#>     3. client-tgs (TGS-REQ): dba -> RPCSS/isv1.contoso.example as dba, kerberos: allowed
#>     6. s4u2proxy (TGS-REQ, S4U2Proxy): N2$ -> MSSQLSvc/sqlv1.contoso.example:1433 as dba, kerberos: refused: the service's account is not allowed to delegate to this SPN

## LocalSystem acts as the computer, and LocalService as nobody
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
without_engine ssis-own-role.toml
for account in localsystem LocalService; do
    sed "s/^account = .*/account = '$account'/" ssis-own-role.toml > estate.toml
    callboard hop estate.toml --client C1 --target msdb --as-stated --show exchanges | grep 'front-as ('
done
#>     5. front-as (AS-REQ): N2$ -> krbtgt as N2$, kerberos: allowed
#>     3. front-as (AS-REQ): N2$ -> krbtgt as N2$, kerberos: refused: the service runs as LocalService or a local user, which have no identity in the domain

## A service outside the domain can't open a ticket
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
without_engine ssis-own-role.toml
sed -i "s/^account = .*/account = 'LocalService'/; /^computer = /a authentication = 'kerberos'" ssis-own-role.toml
callboard hop ssis-own-role.toml --client C1 --target msdb --as-stated --show exchanges | grep -E 'credentials \(|would show|System log'
#>     credentials (KDC: windows): refused at front-accept: KRB_AP_ERR_MODIFIED: the service cannot decrypt the ticket because its SPN belongs to another account
#>     Management Studio would show: Cannot generate SSPI context. / The target principal name is incorrect.
#>     System log of the SSIS node would show: Security-Kerberos event 4: KRB_AP_ERR_MODIFIED

## Resource-based delegation lets in an account by its name or a group, in any letter case, from Windows Server 2012 on
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
without_engine ssis-own-role.toml
sed -i "s/^account = .*/account = 'CONTOSO\\\\svc-ssis'/; /^type = \"SQL Server\"/a service-account = 'CONTOSO\\\\svc-sql'" ssis-own-role.toml
allowing() {
    sed "s/2012 R2/$1/" ssis-own-role.toml - > estate.toml <<END
[[directory.account]]
name = 'SVC-SSIS'
service-principal-name = ['RPCSS/ISV1']
member-of = ['${3:-SSIS Services}']
[[directory.account]]
name = 'SVC-SQL'
ms-ds-allowed-to-act-on-behalf-of-other-identity = ['$2']
END
    callboard hop estate.toml --client C1 --target msdb --as-stated --show exchanges | grep 'credentials ('
}
allowing 2012 Svc-Ssis
#>     credentials (KDC: windows): allowed by s4u2proxy: the server sees `dba`
allowing 2012 'ssis services'
#>     credentials (KDC: windows): allowed by s4u2proxy: the server sees `dba`
allowing 2012 'Protected Users'
#>     credentials (KDC: windows): refused at s4u2proxy: KDC_ERR_BADOPTION with STATUS_NOT_FOUND: the SPN is not in msDS-AllowedToDelegateTo, and the target account does not accept delegation from the service
allowing 2012 'protected users' 'Protected Users'
#>     credentials (KDC: windows): allowed by s4u2proxy: the server sees `dba`
allowing 2012 Operators 'Protected Users'
#>     credentials (KDC: windows): refused at s4u2proxy: KDC_ERR_BADOPTION with STATUS_NOT_FOUND: the SPN is not in msDS-AllowedToDelegateTo, and the target account does not accept delegation from the service
allowing '2008 R2' svc-ssis
#>     credentials (KDC: windows): refused at s4u2proxy: KDC_ERR_BADOPTION with STATUS_NOT_SUPPORTED: msDS-AllowedToDelegateTo is empty, and the service does not request resource-based delegation

## The changes that would satisfy the KDC are found for accounts in any letter case, and for a protected user
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
without_engine ssis-own-role.toml
sed -i "s/^account = .*/account = 'CONTOSO\\\\svc-ssis'/" ssis-own-role.toml
echo "[directory]
account = [{ name = 'SVC-SSIS' }, { name = 'DBA', member-of = ['Protected Users'] }]" >> ssis-own-role.toml
callboard hop ssis-own-role.toml --client C1 --target msdb --as-stated --show exchanges | sed -n '/Kerberos settings/,/^$/p'
#>   Kerberos settings that would work, but that Microsoft does not support for SSIS:
#>     - set TRUSTED_FOR_DELEGATION on `ISV1$`; remove `dba` from Protected Users
#>       whoever controls the account can then act as its users on any server; the user loses the other protections of the group
#>     - add `MSSQLSvc/SQLV1:1433` to msDS-AllowedToDelegateTo of `svc-ssis`; register `RPCSS/ISV1` for `svc-ssis`, after removing it from any other account; remove `dba` from Protected Users
#>       allows delegation to this SPN only; other RPC services at that name then get tickets that they cannot decrypt; the user loses the other protections of the group
#>     - add `svc-ssis` to msDS-AllowedToActOnBehalfOfOtherIdentity of `account of SQL Server`; register `RPCSS/ISV1` for `svc-ssis`, after removing it from any other account; remove `dba` from Protected Users
#>       allows delegation to every SPN of that account; other RPC services at that name then get tickets that they cannot decrypt; the user loses the other protections of the group

## An SPN of SQL Server that is on the wrong account shows as event 4, and registering it has its own side effect
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
without_engine ssis-own-role.toml
sed -i "/^type = \"SQL Server\"/a service-account = 'CONTOSO\\\\svc-sql'" ssis-own-role.toml
cat >> ssis-own-role.toml <<'END'
[directory]
account = [
    { name = 'ISV1$', user-account-control = ['TRUSTED_FOR_DELEGATION'] },
    { name = 'svc-sql', service-principal-name = [] },
    { name = 'svc-old', service-principal-name = ['MSSQLSvc/SQLV1:1433'] },
]
END
callboard hop ssis-own-role.toml --client C1 --target msdb --as-stated -v | sed -n '/back-\(accept\|ntlm\) (\|would show/p; /Kerberos settings/,/^$/p; /^assumed about the domain/,/programs/p'
#>     7. back-accept (AP-REQ): N2$ -> MSSQLSvc/SQLV1:1433 as dba, kerberos: refused: KRB_AP_ERR_MODIFIED: the service cannot decrypt the ticket because its SPN belongs to another account (delegation:D-32)
#>     Management Studio would show: Cannot generate SSPI context. / The target principal name is incorrect.
#>     System log of the SSIS node would show: Security-Kerberos event 4: KRB_AP_ERR_MODIFIED
#>   Kerberos settings that would work, but that Microsoft does not support for SSIS:
#>     - register `MSSQLSvc/SQLV1:1433` for `svc-sql`, after removing it from any other account
#>       the service must run as this account (delegation:D-31, delegation:D-32)
#>
#> assumed about the domain, because the estate does not state it:
#>   Credential Guard is off on the client. It is on by default from Windows 11 22H2 and Windows Server 2025, and stops unconstrained delegation: set `credential-guard = 1`
#> assumed about the programs: Management Studio lets the service delegate, and the service uses that; neither is documented (delegation:D-75)

## Protocol transition counts as a delegation right, and a name that ends in a dollar is a managed service account
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
without_engine ssis-own-role.toml
sed -i "s/^account = .*/account = 'CONTOSO\\\\ssis\$'/" ssis-own-role.toml
cat >> ssis-own-role.toml <<'END'
[directory]
account = [
    { name = 'ISV1$', service-principal-name = [] },
    { name = 'ssis$', service-principal-name = ['HOST/ISV1'], user-account-control = ['TRUSTED_TO_AUTH_FOR_DELEGATION'] },
]
END
# `HOST/` stands in for `RPCSS/` on a managed service account, but not on a user.
told() { callboard hop ssis-own-role.toml --client C1 --target msdb --as-stated -v | grep -E 'client-tgs \(|delegation rights,'; }
told
#>     3. client-tgs (TGS-REQ): dba -> RPCSS/ISV1 as dba, kerberos: allowed (delegation:D-04, delegation:D-07)
sed -i 's/ssis\$/ssis/' ssis-own-role.toml
told
#>     3. client-tgs (TGS-REQ): dba -> RPCSS/ISV1 as dba, kerberos: refused: KDC_ERR_S_PRINCIPAL_UNKNOWN: the SPN is not registered for any account (delegation:D-30, delegation:D-31)

## A user who is turned away before the second hop sees no anonymous logon
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
without_engine ssis-own-role.toml
echo "[directory]
account = [{ name = 'dba', user-account-control = ['ACCOUNTDISABLE'] }]" >> ssis-own-role.toml
for client in C1 N2; do
    callboard hop ssis-own-role.toml --client $client --target msdb --as-stated --show exchanges | grep -E 'credentials \(|would show|back-ntlm|run the SSIS'
done
#>     credentials (KDC: windows): refused at client-as: KDC_ERR_CLIENT_REVOKED with STATUS_ACCOUNT_DISABLED: the account is disabled
#>     credentials (KDC: windows): refused at client-as: KDC_ERR_CLIENT_REVOKED with STATUS_ACCOUNT_DISABLED: the account is disabled

## A client that only lets the service identify it must allow more
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i "/^computer = /a impersonation-level = 'identify'" ssis-same-role.toml
callboard hop ssis-same-role.toml --client C1 --target msdb --as-stated --show exchanges | sed -n '/credentials (/p; /would show/p; /Kerberos settings/,/^$/p'
#>     credentials (KDC: windows): refused at front-impersonate: ERROR_BAD_IMPERSONATION_LEVEL (0x80070542): the client allows the service to identify the user, but not to impersonate the user
#>   Kerberos settings that would work, but that Microsoft does not support for SSIS:
#>     - make the client request the impersonation level impersonate
#>       the level that Management Studio requests is not documented
#>     - make the client request the impersonation level delegate
#>       the level that Management Studio requests is not documented

## Protocol transition carries a user who came by NTLM, however the service's account is spelled
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
without_engine ssis-own-role.toml
sed -i "s/^account = .*/account = 'CONTOSO\\\\svc-ssis'/; /^computer = /a authentication = 'ntlm'" ssis-own-role.toml
cat >> ssis-own-role.toml <<'END'
[[directory.account]]
name = 'SVC-SSIS'
user-account-control = ['TRUSTED_TO_AUTH_FOR_DELEGATION']
service-principal-name = ['RPCSS/ISV1']
ms-ds-allowed-to-delegate-to = ['MSSQLSvc/SQLV1:1433']
END
callboard hop ssis-own-role.toml --client C1 --target msdb --as-stated --show exchanges | grep 'credentials ('
#>     credentials (KDC: windows): allowed by s4u2self+s4u2proxy: the server sees `dba`

## Samba finds a computer without SPNs by its name, so trusting it for delegation would do
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
printf "[[directory.account]]\nname = 'ISV1\$'\nservice-principal-name = []\n" >> ssis-own-role.toml
callboard hop ssis-own-role.toml --client C1 --target msdb --as-stated --mode samba-4.22 --show exchanges | grep -E 'client-tgs \(|TRUSTED_FOR'
#>     3. client-tgs (TGS-REQ): dba -> RPCSS/ISV1 as dba, kerberos: allowed
#>     - set TRUSTED_FOR_DELEGATION on `ISV1$`

## The SPNs of a stand-alone instance are taken to be registered for its account
cat > remote.xml <<'END'
<DtsServiceConfiguration xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"><TopLevelFolders>
<Folder xsi:type="SqlServerFolder"><Name>MSDB</Name><ServerName>N2</ServerName></Folder>
</TopLevelFolders></DtsServiceConfiguration>
END
cat > estate.toml <<'END'
windows-server = '2019'
sql-server = '2016'
client = [{ name = 'C1', connects-to = 'N1' }]
node = [{ name = 'N1', service = [{ name = 'MsDtsServer130' }], file = [{ path = 'C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml', from = 'remote.xml' }] }, { name = 'N2', service = [{ name = 'MSSQLSERVER', account = 'CONTOSO\sql' }] }]
END
callboard hop estate.toml --client C1 --target msdb -v | grep -A2 'credentials (\|assumed about the domain'
#>     credentials (KDC: windows): refused at s4u2proxy: KDC_ERR_BADOPTION with STATUS_NOT_FOUND: the SPN is not in msDS-AllowedToDelegateTo, and the target account does not accept delegation from the service (delegation:D-20, delegation:D-22, delegation:D-27)
#>     Microsoft: delegation is not supported by Microsoft for this service (delegation:D-71, delegation:D-72)
#>     1. dcom-permission (DCOM activation): C1 -> SSIS service on N1 as C1, dcom: allowed (delegation:D-54, ssis:S-20)
#> --
#> assumed about the domain, because the estate does not state it:
#>   the SPN of SQL Server on `N2` is registered for `sql`: MSSQLSvc/N2:1433
#>   no account has delegation rights, which is the default after setup
