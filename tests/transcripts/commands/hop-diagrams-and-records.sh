# The sections and the diagram of `hop`, and what `hop verify` says about a record that differs.

## A diagram sends requests for tickets to the KDC, and marks what is refused
callboard hop shipped:k2d --client C1 --target msdb --as-stated --format mermaid
#> sequenceDiagram
#>     participant P0 as dba
#>     participant P1 as SSIS service on N2
#>     participant P2 as KDC
#>     participant P3 as RPCSS/ISV1
#>     participant P4 as N2$
#>     participant P5 as MSSQLSvc/SQLV1:1433
#>     P0->>P1: DCOM activation, dcom as dba
#>     P0->>P2: AS-REQ, kerberos as dba
#>     P0->>P2: TGS-REQ for RPCSS/ISV1, kerberos as dba
#>     P0->>P3: AP-REQ, kerberos as dba
#>     P4->>P2: AS-REQ, kerberos as N2$
#>     P4-xP2: TGS-REQ, S4U2Proxy for MSSQLSvc/SQLV1:1433, kerberos as dba - the service's account is not allowed to delegate to this SPN
#>     P4-xP5: NTLM logon, ntlm as NT AUTHORITY\ANONYMOUS LOGON - SQL Server error 18456: the service has no user credentials, so the server sees an anonymous logon
#>     Note over P4: documented rule - denied-double-hop
#>     Note over P4: delegation is not supported by Microsoft for this service

## A diagram shows an invisible character of a name as a blank
callboard explain shipped:k2d | sed 's/^user = .*/user = "CONTOSO\\\\d\\u200Bba"/' > estate.toml
callboard hop estate.toml --client C1 --target msdb --as-stated --format mermaid | grep -a 'participant P0'
#>     participant P0 as d ba

## The exchanges are shown for each pair of owner nodes, and each remedy once
# Tier: thorough
callboard hop shipped:k2d --client C1 --target msdb --show exchanges | sed -n '/^  to allow/,/^  Kerberos/p' | grep '^    - '
#>     - move `SSIS`, its disk and its configuration file into the role `SQLG`, and connect to `SQLV1`
#>     - run Management Studio on the node that owns SSIS, for example through Remote Desktop
#>     - run the SSIS service on `WS1`, with the instance as ServerName in its configuration
callboard hop shipped:k2d --client C1 --target msdb --show exchanges | grep '^  ISG'
#>   ISG on N2, SQLG on N1
#>   ISG on N2, SQLG on N2
#>   ISG on N1, SQLG on N1
#>   ISG on N1, SQLG on N2

## An estate without SSIS has no DCOM access to list
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'DB' }]
resource = [{ name = 'SQL', type = 'SQL Server', group = 'DB', virtual-server-name = 'SQLV' }]
END
callboard hop estate.toml --show dcom | without_basis
#> NO HOP  this cluster has no SSIS service to check
#>
#> Next     for a linked server or a web site, describe its servers:
#>            callboard new chain
#>
#> This result has no dcom.

## A client that Microsoft's rule allows and Kerberos refuses is told so
callboard explain shipped:k2d > estate.toml
callboard hop estate.toml --client N1 --target msdb --as-stated | without_next
#> FAILS  a user on N1 can't manage packages in msdb of SQLV1 (Kerberos refuses it)
#> Path     user (N1) --Kerberos--> SSIS (N2) --NTLM, anonymous--> msdb of SQLV1
#> Cause    the service has no user credentials, so the server sees an anonymous logon
#> Message  Login failed for user 'NT AUTHORITY\ANONYMOUS LOGON'. (18456)
#> Note     Kerberos probably refuses it, although Microsoft's rule does not
#> FROM     msdb of SQLV1
#> node N1  probably not (double hop)

## A record that differs is shown with what was expected, what came, and the exchange that decided
cat > record.json <<'END'
{ "cases": [{
  "id": "no-rights",
  "accounts": { "svc-ssis": { "spns": ["MsDtsServer/ssis"] }, "svc-sql": { "spns": ["MSSQLSvc/sql:1433"] } },
  "hop": { "user": "alice", "front_account": "svc-ssis", "front_spn": "MsDtsServer/ssis",
           "back_account": "svc-sql", "back_spn": "MSSQLSvc/sql:1433" },
  "observed": { "samba-4.22": { "mechanism": "s4u2proxy", "outcome": "ok", "sql_sees": "alice" } }
}] }
END
callboard hop verify record.json
#> FAIL  1 of 1 simulated results differ from the record
#>
#> no-rights as samba-4.22 (record.json:1)
#>   expected: SQL Server sees alice
#>   found:    s4u2proxy refused, KDC_ERR_BADOPTION
#>   decided by s4u2proxy: the SPN is not in msDS-AllowedToDelegateTo, and the target account does not accept delegation from the service (delegation:D-20, delegation:D-22, delegation:D-27)
#>   outcome: expected `ok`, found `fail`
#>   failed step: expected `nothing`, found `s4u2proxy`
#>   error: expected `nothing`, found `KDC_ERR_BADOPTION`
#>   sql_sees: expected `alice`, found `nothing`
#>   steps: expected ``, found `client-as, client-tgs, front-accept, front-as, s4u2proxy`
#>
#> samba-4.17: 0 passed, 0 failed
#> samba-4.22: 0 passed, 1 failed
#> windows: 0 passed, 0 failed
#> 0 unknown
#> 0 passed, 1 failed
#> [exit 1]

## The verdict on a record counts the results that match as well
sed '0,/"outcome": "fail"/s//"outcome": "ok"/' "$PROJECT/tests/kdc-lab/truth.json" > record.json
callboard hop verify record.json | head -1
#> FAIL  1 of 264 simulated results differ from the record
