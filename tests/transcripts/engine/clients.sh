# What the SSIS service has loaded, and what its clients get.

## A client on a node that is off gets nothing
# Tier: thorough
cat > scenario.toml <<'END'
title = 'The client has no power'
estate = 'shipped:k2'
change.client = [{ name = 'C1', computer = 'N2' }]
script = [{ at = '0s', do = 'node-power-off', target = 'N2' }, { at = '1min', do = 'client-list', target = 'C1', store = 'msdb' }]
END
callboard run scenario.toml --show timeline | grep 'C1' | tail -1
#>       60 s       C1 lists msdb: unavailable, because the client computer is not running

## A stand-alone instance serves the SSIS of its own node while it runs
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
sql-server = '2016'
node = [{ name = 'N1', service = [{ name = 'MsDtsServer130' }, { name = 'MSSQLSERVER' }] }]
client = [{ name = 'C1', connects-to = 'N1' }]
END
asked() { callboard what-if estate.toml "$@" client-list C1 store=msdb --format lines | grep 'client='; }
asked
#> t=0 client=C1 node=N1 action=client-answered to=allowed rule=seed:014,ssis:S-22
asked service-kill MSSQLSERVER node=N1 then
#> t=1000 client=C1 node=N1 action=client-answered to=unavailable rule=ssis:S-15,ssis:M-2
asked service-hang MSSQLSERVER node=N1 then
#> t=1000 client=C1 node=N1 action=client-answered to=unavailable rule=ssis:S-15,ssis:M-2

## Loading a package needs both List Folders and Read
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
for rights in '"Read"' '"List Folders"' '"List Folders", "Read"'; do
    sed "s/\"List Folders\", \"Read\", \"Write\"/$rights/" ssis-own-role.toml > estate.toml
    callboard what-if estate.toml client-load C1 store=file-system package=CleanUp --format lines | grep 'client='
done
#> t=0 client=C1 node=N2 action=client-answered to=denied-permission rule=ssis:S-14,seed:069
#> t=0 client=C1 node=N2 action=client-answered to=denied-permission rule=ssis:S-14,seed:069
#> t=0 client=C1 node=N2 action=client-answered to=allowed rule=ssis:S-14,ssis:S-16

## A package folder on a share is a double hop, except from the node that runs SSIS
take scenarios/estates/k2/shipped-default.ini.xml
sed 's|\.\.\\Packages|\\\\FS1\\ssis|' shipped-default.ini.xml > share.xml
cat > estate.toml <<'END'
windows-server = '2019'
sql-server = '2016'
share = [{ path = '\\FS1\ssis', folder = [{ path = '\\FS1\ssis' }] }]
client = [{ name = 'Remote', connects-to = 'N1' }, { name = 'Local', computer = 'N1', connects-to = 'N1' }]
[[node]]
name = 'N1'
service = [{ name = 'MsDtsServer130' }]
file = [{ path = '%ProgramFiles%\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml', from = 'share.xml' }]
END
callboard what-if estate.toml client-list Remote Local store=file-system --format lines | grep 'client='
#> t=0 client=Remote node=N1 action=client-answered to=denied-double-hop rule=seed:038,ssis:S-21
#> t=0 client=Local node=N1 action=client-answered to=allowed rule=ssis:S-14,ssis:S-16

## A folder can't be reached while its disk has no path, or is offline inside for maintenance
# Tier: thorough
asked() { callboard what-if shipped:k2d "$@" then client-list C1 store=file-system at=1s --format lines | grep 'client='; }
asked disk-path-loss 'Disk P'
#> t=1000 client=C1 node=N2 action=client-answered to=unavailable rule=ssis:S-13,ssis:S-16
asked set 'Disk P' property=maintenance-mode value=1
#> t=1000 client=C1 node=N2 action=client-answered to=allowed rule=ssis:S-14,ssis:S-16
asked set 'Disk P' property=maintenance-mode value=2
#> t=1000 client=C1 node=N2 action=client-answered to=unavailable rule=ssis:S-13,ssis:S-16

## A configuration file on a disk whose content is not listed is unknown, not wrong
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
sed -i '/^\[\[resource.file/,/^rights = \["Modify/d' ssis-own-role.toml
callboard what-if ssis-own-role.toml move ISG | labelled Verdict Unknown Caution Next
#> UNKNOWN  whether you can safely move role ISG
#> Unknown  which configuration SSIS reads: file "P:\SSIS\MsDtsSrvr.ini.xml" was not collected
#> Next     to collect it, run the collector on each node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1
callboard what-if ssis-own-role.toml move ISG --format lines | grep configuration-read
#> t=17000 service=MsDtsServer130 node=N1 action=configuration-read to="P:\\SSIS\\MsDtsSrvr.ini.xml: no known folder" rule=wsfc:W-GS-02,tension:T14
# `hop` asks about a store, whatever the file says.
callboard hop ssis-own-role.toml --client C1 --target msdb | grep '^client'
#> client C1 on WS1  no (double hop)

## Where nobody has read the checkpoints, a wrong entry on the next owner is unknown
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i 's/n2.reg/default.reg/; /^\[\[checkpoint/,+2d' ssis-same-role.toml
callboard what-if ssis-same-role.toml move SQLG | labelled Verdict Unknown Caution Problem Cause Outage
#> NO  do not move role SQLG yet
#> Problem  SSIS starts on N2 with the wrong configuration, yet shows Online
#> Cause    SSIS has no registry checkpoint for its configuration path, so each node can load a different file (SSIS010)
#>          the configuration path on N2 is "C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml", but on N1 it is "S:\SSIS\MsDtsSrvr.ini.xml" (SSIS018)
#> Outage   SQLG is offline for about 55 s, N1 -> N2
sed -i "1a unknown = ['checkpoint']" ssis-same-role.toml
callboard what-if ssis-same-role.toml move SQLG | labelled Verdict Unknown Caution Next
#> UNKNOWN  whether you can safely move role SQLG
#> Unknown  which configuration SSIS reads: its checkpoint list was not collected
#> Next     to collect it, run the collector on any node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1

## A checkpoint with a copy of its own is known without the registry of any node
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
echo 'Windows Registry Editor Version 5.00' > empty.reg
sed -i "/^registry/d; /^\[\[checkpoint/a copy = 'empty.reg'" ssis-same-role.toml
callboard what-if ssis-same-role.toml move SQLG --format lines | grep configuration-read
#> t=47000 service=MsDtsServer130 node=N2 action=configuration-read to="default file C:\\Program Files\\Microsoft SQL Server\\130\\DTS\\Binn\\MsDtsSrvr.ini.xml: ServerName ., StorePath ..\\Packages" rule=tension:T13,tension:T14
callboard explain state ssis-same-role.toml SSIS --then move SQLG --format brief | head -1
#> State: at 52 s, resource "SSIS" would be Online on N2 (wrong configuration: default-file): it is online with the wrong configuration (default-file).

## With UseNetworkName a dot means the name that SSIS depends on, not another one
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
cp k2/server-is-dot.ini.xml k2/MsDtsSrvr.ini.xml
cat > scenario.toml <<'END'
title = 'Another service uses another name'
estate = 'ssis-same-role.toml'
change.group = [{ name = 'Files' }]
change.resource = [
    { name = 'SSIS', use-network-name = 1, depends-on = ['SQL Server', 'Disk S', 'SQLV1'] },
    { name = 'FS1', type = 'Network Name', group = 'Files' },
    { name = 'Feed', type = 'Generic Service', group = 'Files', service-name = 'Feed', use-network-name = 1, depends-on = ['FS1'] },
]
script = [{ at = '0s', do = 'client-list', target = 'C1', store = 'msdb' }]
END
callboard run scenario.toml --show timeline | grep 'C1' | tail -1
#>        0 s  N1   C1 lists msdb (.): allowed, because SSIS and SQL Server count as one server (no double hop)

## A package folder on a share whose content is not listed exists
take scenarios/estates/k2/shipped-default.ini.xml
sed 's|\.\.\\Packages|\\\\FS1\\ssis|' shipped-default.ini.xml > share.xml
cat > estate.toml <<'END'
windows-server = '2019'
sql-server = '2016'
share = [{ path = '\\FS1\ssis' }]
client = [{ name = 'Remote', connects-to = 'N1' }, { name = 'Local', computer = 'N1', connects-to = 'N1' }]
[[node]]
name = 'N1'
service = [{ name = 'MsDtsServer130' }]
file = [{ path = '%ProgramFiles%\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml', from = 'share.xml' }]
END
callboard what-if estate.toml client-list Remote Local store=file-system --format lines | grep client=
#> t=0 client=Remote node=N1 action=client-answered to=denied-double-hop rule=seed:038,ssis:S-21
#> t=0 client=Local node=N1 action=client-answered to=allowed rule=ssis:S-14,ssis:S-16
