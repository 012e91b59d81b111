# How `import` reads the file of collect.ps1.

## A part that could not be read is a finding, and what it would hold stays unknown
collected() {
    cat > N1.json <<END
{"schema": "collected/1",
 "computer": [{"Name": "N1"}],
 "nodes": [{"Name": "N1", "Id": "1", "State": "Up", "NodeWeight": "1"}],
 "checkpoints": $1,
 "ssis_registry": $1,
 "not_read": [$2]}
END
    import N1.json
    unknown
}
collected '[]' ''
#>   N1.json: collect.ps1
#> [[node]]  name = "N1"  node-id = 1  node-weight = 1  registry = "files/of-n1.reg"
#> unknown = ["directory", "network", "resource", "windows-server"]
collected null '{"Part": "checkpoints", "Reason": "Access is denied"},
                {"Part": "ssis_registry", "Reason": "Requested registry access is not allowed"}'
#>   N1.json: collect.ps1
#> findings
#>   N1.json:6: `checkpoints` could not be read: Access is denied
#>   N1.json:7: `ssis_registry` could not be read: Requested registry access is not allowed
#> [[node]]  name = "N1"  node-id = 1  node-weight = 1
#> [[import-warning]]  source = "N1.json:6"  text = "`checkpoints` could not be read: Access is denied"
#> [[import-warning]]  source = "N1.json:7"  text = "`ssis_registry` could not be read: Requested registry access is not allowed"
#> unknown = ["checkpoint", "directory", "network", "resource", "windows-server"]

## A part that was read only in part is not taken for whole, but the other parts are
# Tier: thorough
collected() {
    cat > N1.json <<END
{"schema": "collected/1",
 "computer": [{"Name": "N1"}],
 "nodes": [{"Name": "N1"}],
 "resources": [{"Name": "SSIS", "OwnerGroup": "Sales"}],
 "checkpoints": [{"Resource": "SSIS", "Name": "SOFTWARE"}],
 "ssis_registry": [{"PSPath": "", "(default)": ""}],
 "not_read": [{"Part": "$1", "Reason": "Access is denied"}]}
END
    import N1.json | grep -e 'not be read' -e '\[node\]'
    unknown
}
collected checkpoints
#>   N1.json:7: `checkpoints` could not be read: Access is denied
#> [[node]]  name = "N1"  registry = "files/of-n1.reg"
#> [[import-warning]]  source = "N1.json:7"  text = "`checkpoints` could not be read: Access is denied"
#> unknown = ["checkpoint", "directory", "network", "windows-server"]
collected ssis_registry
#>   N1.json:7: `ssis_registry` could not be read: Access is denied
#> [[node]]  name = "N1"
#> [[import-warning]]  source = "N1.json:7"  text = "`ssis_registry` could not be read: Access is denied"
#> unknown = ["directory", "network", "windows-server"]

## The newer of two files wins, whichever is named first
# Tier: thorough
collected() {
    echo '{"schema": "collected/1", "computer": [{"Name": "N1", "Time": "'$1'T10:00:00.0000000+01:00"}],
           "groups": [{"Name": "Sales", "Priority": "'$2'"}]}'
}
collected 2026-03-01 1000 > old.json
collected 2026-03-14 3000 > new.json
import old.json new.json
#>   new.json: collect.ps1
#>   old.json: collect.ps1
#> findings
#>   old.json:2: `priority` of `Sales` is 1000 here, but 3000 at new.json:2, which the estate has
#> [[node]]  name = "N1"  read-at = "2026-03-14T09:00:00Z"
#> [[group]]  name = "Sales"  priority = 3000
#> [[import-warning]]  source = "old.json:2"  text = "`priority` of `Sales` is 1000 here, but 3000 at new.json:2, which the estate has"

## A file of a later version of the script is refused
echo '{"schema": "collected/2", "nodes": []}' > N1.json
notes_of N1.json
#> error: cannot read `N1.json`: a later version of collect.ps1 wrote it
#> [exit 2]

## A part that somebody has added is listed, and so is an adapter without its node
# Tier: thorough
cat > N1.json <<'END'
{"schema": "collected/1",
 "computer": [{"Name": "N1"}],
 "nodes": [{"Name": "N1"}],
 "hotfixes": [{"HotFixID": "KB5000001"}],
 "network_interfaces": [{"Network": "Public"}]}
END
import N1.json
#>   N1.json: collect.ps1
#> not understood
#>   N1.json:4: the part `hotfixes`
#>   N1.json:5: an object without its name
#> [[node]]  name = "N1"

## The entry of SSIS in the registry is copied, and its configuration file to the last byte
# Tier: thorough
cat > N1.json <<'END'
{"schema": "collected/1",
 "computer": [{"Name": "N1"}],
 "nodes": [{"Name": "N1"}],
 "ssis_registry": [{"PSPath": "Microsoft.PowerShell.Core\\Registry::HKEY_LOCAL_MACHINE\\SOFTWARE\\Microsoft\\MSDTS\\ServiceConfigFile",
                    "(default)": "C:\\SSIS\\MsDtsSrvr.ini.xml", "ServiceConfigFile": ""}],
 "ssis_files": [{"Path": "C:\\SSIS\\MsDtsSrvr.ini.xml", "Exists": "True", "Content": " <DtsServiceConfiguration />\r\n"}]}
END
import N1.json
#>   N1.json: collect.ps1
#> [[node]]  name = "N1"  looked-for = ['C:\SSIS\MsDtsSrvr.ini.xml']  registry = "files/of-n1.reg"
#> [[node.file]]  path = 'C:\SSIS\MsDtsSrvr.ini.xml'  from = "files/of-n1.ini.xml"
iconv -f UTF-16 -t UTF-8 imported/files/of-n1.reg | tr -d '\r'
#> Windows Registry Editor Version 5.00
#>
#> [HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\MSDTS\ServiceConfigFile]
#> @="C:\\SSIS\\MsDtsSrvr.ini.xml"
cat -A imported/files/of-n1.ini.xml
#>  <DtsServiceConfiguration />^M$

## SSIS may be used from other computers by those who may launch and activate it remotely
# Tier: thorough
# 1 alone is the old form of all rights; 11 is local only; 5 lacks the activation.
dcom "$(application "$(descriptor "$(allow 31 $ADMINISTRATORS)" "$(allow 1 $DCOM_USERS)" "$(allow 21 $OPERATORS)" \
    "$(allow 11 $EVERYONE)" "$(allow 5 $AUTHENTICATED_USERS)")")"
#>   N1.json: collect.ps1
#> [[node]]  name = "N1"  dcom-access = ['BUILTIN\Administrators', 'BUILTIN\Distributed COM Users', "S-1-5-21-1-2-3-1105"]

## Who may launch SSIS must also have remote access, by name or as everybody
# Tier: thorough
launch=$(descriptor "$(allow 31 $ADMINISTRATORS)" "$(allow 31 $OPERATORS)")
dcom "$(application "$launch" "$(descriptor "$(allow 7 $ADMINISTRATORS)" "$(allow 7 $DCOM_USERS)" "$(allow 3 $OPERATORS)")")"
#>   N1.json: collect.ps1
#> [[node]]  name = "N1"  dcom-access = ['BUILTIN\Administrators']
dcom "$(application "$launch" "$(descriptor "$(allow 7 $AUTHENTICATED_USERS)")")"
#>   N1.json: collect.ps1
#> [[node]]  name = "N1"  dcom-access = ['BUILTIN\Administrators', "S-1-5-21-1-2-3-1105"]

## DCOM permissions that an estate cannot state are listed: a denial, no list of entries, or two releases that differ
# Tier: thorough
dcom "$(application "$(descriptor "$(deny 31 $OPERATORS)" "$(allow 31 $EVERYONE)")")"
#>   N1.json: collect.ps1
#> not understood
#>   N1.json:2: DCOM permissions that are the computer's default, deny somebody, or differ between releases
#> [[node]]  name = "N1"
dcom "$(application "1 0 4 128 $(repeat 16 '0 ')")"
#>   N1.json: collect.ps1
#> not understood
#>   N1.json:2: DCOM permissions that are the computer's default, deny somebody, or differ between releases
#> [[node]]  name = "N1"
dcom "$(application "$(descriptor "$(allow 31 $EVERYONE)")"), $(application "$(descriptor "$(allow 31 $OPERATORS)")")"
#>   N1.json: collect.ps1
#> not understood
#>   N1.json:2: DCOM permissions that are the computer's default, deny somebody, or differ between releases
#> [[node]]  name = "N1"

## A node without SSIS has no DCOM permissions to list
# Tier: thorough
dcom ''
#>   N1.json: collect.ps1
#> [[node]]  name = "N1"

## Who may delegate to an account is read from its descriptor, and named where a file has the SID
# Tier: thorough
cat > N1.json <<END
{"schema": "collected/1",
 "nodes": [{"Name": "N1"}],
 "accounts": [
  {"samaccountname": "svc-web", "objectsid": "$(lines $OPERATORS)", "msds-allowedtoactonbehalfofotheridentity": ""},
  {"samaccountname": "svc-sql",
   "msds-allowedtoactonbehalfofotheridentity": "$(lines $(descriptor "$(allow 255 $OPERATORS)" "$(allow 255 $DCOM_USERS)"))"}]}
END
import N1.json
#>   N1.json: collect.ps1
#> [[node]]  name = "N1"
#> [[directory.account]]  name = "svc-sql"  ms-ds-allowed-to-act-on-behalf-of-other-identity = ["S-1-5-32-562", "svc-web"]
#> [[directory.account]]  name = "svc-web"

## If everybody may launch SSIS, those with access may use it
dcom "$(application "$(descriptor "$(allow 31 $EVERYONE)")" "$(descriptor "$(allow 7 $ADMINISTRATORS)")")"
#>   N1.json: collect.ps1
#> [[node]]  name = "N1"  dcom-access = ['BUILTIN\Administrators']

## The cloud that the firmware names, and the probe port of an address, reach the estate
# Tier: thorough
for platform in azure aws '' moon; do
    cat > N1.json <<END
{"schema": "collected/1",
 "computer": [{"Name": "N1", "Platform": "$platform"}],
 "nodes": [{"Name": "N1", "Id": "1", "State": "Up", "NodeWeight": "1"}],
 "resources": [{"Name": "IP", "ResourceType": "IP Address", "OwnerGroup": "SQL", "State": "Online"}],
 "parameters": [{"ClusterObject": "IP", "Name": "ProbePort", "Value": "59999"}],
 "not_read": []}
END
    echo "$platform:" $(import N1.json | grep -o -E 'platform = "[a-z]+"|probe-port = [0-9]+')
done
#> azure: platform = "azure" probe-port = 59999
#> aws: platform = "aws" probe-port = 59999
#> : probe-port = 59999
#> moon: probe-port = 59999

## An Agent that should run and is stopped is a finding
# Tier: thorough
cat > N1.json <<END
{"schema": "collected/1",
 "computer": [{"Name": "N1"}],
 "nodes": [{"Name": "N1", "Id": "1", "State": "Up", "NodeWeight": "1"}],
 "services": [{"Name": "SQLSERVERAGENT", "State": "Stopped", "StartMode": "Auto"},
              {"Name": "SQLAgent\$SHOP", "State": "Running", "StartMode": "Auto"},
              {"Name": "SQLAgent\$OLD", "State": "Stopped", "StartMode": "Disabled"}]}
END
notes_of N1.json
#>   N1.json: collect.ps1
#> findings
#>   N1.json:4: SQL Server Agent is stopped on `N1`, so no job runs there, not even a backup
