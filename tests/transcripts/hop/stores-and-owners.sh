# Which clients, stores and owner nodes `hop` tries.

## A store that is asked for twice is shown once
callboard hop shipped:k2d --client C1 --target msdb --target SQLV1 --as-stated --format mermaid | head -1
#> sequenceDiagram

## A node that has a client gets no second one, and a node that is down owns nothing
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
sed -i 's/"WS1"/"N2"/' ssis-own-role.toml
printf "[[node]]\nname = 'N3'\nstate = 'Down'\n" >> ssis-own-role.toml
callboard hop ssis-own-role.toml --target msdb | sed -n '/^FROM/,/^$/p'
#> FROM             msdb of SQLV1
#> client C1 on N2  yes, until a failover
#> node N1          probably not (double hop)
#> node N3          no (not reachable)
#>
callboard hop ssis-own-role.toml --target msdb --client C1 --show exchanges | grep '^  ISG on'
#>   ISG on N2, SQLG on N1
#>   ISG on N2, SQLG on N2
#>   ISG on N1, SQLG on N1
#>   ISG on N1, SQLG on N2

## Stand-alone instances are local to the SSIS of their own node, and a double hop from another
cat > both.xml <<'END'
<DtsServiceConfiguration xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"><TopLevelFolders>
<Folder xsi:type="SqlServerFolder"><Name>Own</Name><ServerName>.</ServerName></Folder>
<Folder xsi:type="SqlServerFolder"><Name>Test</Name><ServerName>N2\TEST</ServerName></Folder>
</TopLevelFolders></DtsServiceConfiguration>
END
cat > estate.toml <<'END'
windows-server = '2019'
sql-server = '2016'
node = [
    { name = 'N1', service = [{ name = 'MsDtsServer130' }, { name = 'MSSQLSERVER' }], file = [{ path = 'C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml', from = 'both.xml' }] },
    { name = 'N2', service = [{ name = 'MSSQL$TEST' }] },
]
client = [{ name = 'C1', connects-to = 'N1' }]
END
callboard hop estate.toml --client C1 --target msdb | sed -n '/^FROM/,/^$/p'
#> FROM       msdb of N1  msdb of N2\TEST
#> client C1  yes         no (double hop)
#>
callboard hop estate.toml --client C1 --target 'msdb of N1' --show exchanges | grep -E '^C1|no role|credentials \(|derived'
#> C1 (C1 at C1) to msdb of N1
#>   no role with SSIS or SQL Server
#>     credentials (KDC: windows): not needed, because both services run on one node
#>     token path: derived: works only while both services run on this node

## Where no file is the intended one, the folders of every valid configuration are tried
take scenarios/estates/ssis-not-clustered.toml scenarios/estates/stand-alone scenarios/estates/k2/unclosed.ini.xml
sed -i 's|\.\.\\Packages|S:\\Packages|' stand-alone/MsDtsSrvr.ini.xml
sed -i "/^computer = /a connects-to = 'N1'" ssis-not-clustered.toml
sed -i "/^volumes = \[\"S:/a folder = [{ path = 'S:\\\\Packages' }, { path = 'S:\\\\Archive' }]\nfile = [{ path = 'S:\\\\old.ini.xml', from = 'unclosed.ini.xml' }]" ssis-not-clustered.toml
callboard hop ssis-not-clustered.toml --client C1 --as-stated | sed -n '/^FROM/,/^$/p'
#> FROM              msdb of SQLV1    folder S:\Packages
#> client C1 on WS1  no (double hop)  yes
#>

## A network name that is offline lends the node no keys
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
without_engine ssis-own-role.toml
sed -i "/^computer = /a connects-to = 'N2'" ssis-own-role.toml
cat >> ssis-own-role.toml <<'END'
[[resource]]
name = 'OLD'
type = 'Network Name'
group = 'ISG'
state = 'Offline'
[directory]
account = [{ name = 'OLD$', service-principal-name = ['RPCSS/N2'] }]
END
callboard hop ssis-own-role.toml --client C1 --target msdb --as-stated --show exchanges | grep 'front-accept ('
#>     4. front-accept (AP-REQ): dba -> RPCSS/N2 as dba, kerberos: refused: KRB_AP_ERR_MODIFIED: the service cannot decrypt the ticket because its SPN belongs to another account
