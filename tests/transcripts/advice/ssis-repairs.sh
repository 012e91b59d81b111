# A fix of SSIS corrects what is wrong, and leaves alone what is right.

## A stale checkpoint of an online SSIS is removed and added again
# Tier: thorough
stale_checkpoint
callboard validate estate.toml --only SSIS018 | labelled Fix Try
plan_steps --change fix
plan_steps --change ssis --ssis same-role

#> Fix      remove the registry checkpoint of SSIS; then add a registry checkpoint to SSIS for `SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile`
#> READY  2 steps, no outage, takes about 2 s, can be rolled back
#> #  STEP
#> 1  Remove the registry checkpoint of SSIS
#> 2  Add a registry checkpoint to SSIS
#> READY  2 steps, no outage, takes about 2 s, can be rolled back
#> #  STEP
#> 1  Remove the registry checkpoint of SSIS
#> 2  Add a registry checkpoint to SSIS
## Also beside another fix
stale_checkpoint -e '/name = "N2"/s/Manual/Automatic/'
plan_steps --change fix

#> READY  3 steps, no outage, takes about 9 s, can be rolled back
#> #  STEP
#> 1  Remove the registry checkpoint of SSIS
#> 2  Add a registry checkpoint to SSIS
#> 3  Stop MsDtsServer150 on N2, and set its startup type to Manual
## A desired estate that keeps the checkpoint gets no renewal
# Tier: thorough
stale_checkpoint
sed 's/restart-action = 1/restart-action = 0/' estate.toml > desired.toml
plan_steps desired.toml

#> READY  1 step, no outage, takes about 1 s, can be rolled back
#> #  STEP
#> 1  Set RestartAction of SSIS to 0
## Two roles with a version each need nothing
with_hr
plan_steps --change fix

#> NOTHING TO DO  the cluster has no failover problem to fix, only warnings
## The checkpoint shows the version if another resource runs the service
# Tier: thorough
with_hr
sed -i '/name = "HR SSIS"/s/130/150/' estate.toml
callboard plan estate.toml --change fix | labelled Problem Fixes Try
plan_steps --change fix
fixed

#> Fixes    "HR SSIS" runs with the wrong configuration: it can't read its configuration file and uses defaults
#> READY  4 steps, with an outage, can be rolled back
#> #  STEP
#> 1  Copy the packages to H:\Packages
#> 2  Take HR SSIS offline
#> 3  Set ServiceName of HR SSIS to MsDtsServer130
#> 4  Bring HR SSIS online
#> NOTHING TO FIX
## A failed resource with a wrong service name gets no packages of the other version
# Tier: thorough
with_hr
sed -i '/name = "HR SSIS"/s/"MsDtsServer130"/"MsDtsServer", state = "Failed"/' estate.toml
plan_steps --change fix

#> READY  4 steps, no outage, takes about 7 s, no full rollback; it ends an outage: "HR SSIS" of role HR is already offline
#> #  STEP
#> 1  Set ServiceName of HR SSIS to MsDtsServer130
#> 2  Remove the registry checkpoint of HR SSIS
#> 3  Add a registry checkpoint to HR SSIS
#> 4  Bring HR SSIS online
## Only the copy of another role's file is edited
# Tier: thorough
with_hr
cp MsDtsSrvr.ini.xml hr.xml
callboard validate estate.toml | labelled Fix 'To do'
plan_steps --change fix

#> Fix      correct SSIS in this order
#>          1. take HR SSIS offline
#>          2. change ServerName from FINSQL to "HRSQL\HR" and change StorePath from "E:\Packages" to "H:\Packages" in H:\hr.xml
#>          3. bring HR SSIS online
#> READY  3 steps, with an outage, takes about 8 s, can be rolled back
#> #  STEP
#> 1  Take HR SSIS offline
#> 2  Write H:\hr.xml
#> 3  Bring HR SSIS online
## Also if the estate has one file for both
# Tier: thorough
with_hr
sed -i 's/"hr.xml"/"MsDtsSrvr.ini.xml"/' estate.toml
plan_steps --change fix
fixed; grep -o '<S[a-zA-Z]*>[^<]*' MsDtsSrvr.ini.xml

#> READY  3 steps, with an outage, takes about 8 s, can be rolled back
#> #  STEP
#> 1  Take HR SSIS offline
#> 2  Write H:\hr.xml
#> 3  Bring HR SSIS online
#> BROKEN NOW
#> <ServerName>FINSQL
#> <StorePath>E:\Packages
## An entry that names the file of the other role is pointed to the role's own file
# Tier: thorough
with_hr
sed -i 's/H:\\\\hr.xml/E:\\\\SSIS\\\\MsDtsSrvr.ini.xml/' ssis.reg
plan_steps --change fix
fixed; grep '^@' ssis.reg

#> READY  7 steps, with an outage, can be rolled back
#> #  STEP
#> 1  Take HR SSIS offline
#> 2  Remove the registry checkpoint of HR SSIS
#> 3  Copy the packages to H:\Packages
#> 4  Point SSIS on N1 to H:\hr.xml
#> 5  Point SSIS on N2 to H:\hr.xml
#> 6  Add a registry checkpoint to HR SSIS
#> 7  Bring HR SSIS online
#> NOTHING TO FIX
#> @="E:\\SSIS\\MsDtsSrvr.ini.xml"
#> @="H:\\hr.xml"
## An old copy of the packages on the disk does not make the share wrong
# Tier: thorough
on_share
sed -i "s/volumes = \[\"E:\"\]/&, folder = [{ path = 'E:\\\\Packages', packages = ['Ledger'] }]/" estate.toml
callboard report estate.toml | labelled Verdict
plan_steps --change fix

#> NOTHING TO FIX  "estate" survives the loss of any one server or the witness; review 5 warnings
#> NOTHING TO DO  the cluster has no failover problem to fix, only warnings
## A mistyped folder on a share is corrected
# Tier: thorough
on_share
sed -i 's/Packages</Pakages</' MsDtsSrvr.ini.xml
callboard validate estate.toml --only SSIS013 | labelled Fix Try
sed -i "s/volumes = \[\"E:\"\]/&, folder = [{ path = 'E:\\\\Packages', packages = ['Ledger'] }]/" estate.toml
store_paths --change fix
fixed

#> Fix      correct SSIS in this order
#>          1. take SSIS offline
#>          2. change StorePath from "\\NAS\etl\Pakages" to "\\NAS\etl\Packages" in \\NAS\etl\SSIS\MsDtsSrvr.ini.xml
#>          3. bring SSIS online
#> <StorePath>\\\\NAS\\etl\\Packages
#> NOTHING TO FIX
## A folder with another number is no typo
# Tier: thorough
on_share
sed -i 's/Packages</Packages2</' MsDtsSrvr.ini.xml
callboard validate estate.toml --only SSIS013 | labelled Fix Try

#> Try      create the folder or correct `StorePath`; if the folder exists, list it in the estate
## Advice names the resource that it concerns
# Tier: thorough
with_hr
sed -i '/name = "HR SSIS"/s/, restart-action = 1//' estate.toml
callboard validate estate.toml --only CLU004 | labelled Fix Try
#> Fix      set `restart-action = 1` for HR SSIS, or accept it in callboard-accepted.toml if you want the failover

## A local folder for which nobody has looked may hold packages
# Tier: thorough
finance
sed -i 's/E:\\Packages/C:\\ETL/' MsDtsSrvr.ini.xml
callboard plan estate.toml --change fix | labelled 'To do' | grep ETL
#> To do    Before you start, copy the packages in C:\ETL on N1 to E:\Packages, with dtutil /COPY, because SSIS will no longer show them.
#>          Before you start, copy the packages in C:\ETL on N2 to E:\Packages, with dtutil /COPY, because SSIS will no longer show them.

## An instance with a slash, or without its host, is corrected and not kept
# Tier: thorough
for server in FINSQL/FIN FIN; do
    finance -e '/type = "SQL Server"/{s/depends-on/instance-name = "FIN", &/}'
    sed -i "s|<ServerName>[^<]*|<ServerName>$server|" MsDtsSrvr.ini.xml
    callboard validate estate.toml | grep -o 'change ServerName.*'
done
#> change ServerName from "FINSQL/FIN" to "FINSQL\FIN" in E:\SSIS\MsDtsSrvr.ini.xml
#> change ServerName from FIN to "FINSQL\FIN" in E:\SSIS\MsDtsSrvr.ini.xml

## A plan that is blocked by another package folder says how to mean it
# Tier: thorough
finance
mkdir new && cp ssis.reg new && for file in estate.toml MsDtsSrvr.ini.xml; do sed 's/E:\\Packages/E:\\Current/' $file > new/$file; done
callboard plan estate.toml new/estate.toml | labelled Problem
#> Problem  In step 5, SSIS comes online on N1 with a wrong configuration. If it is meant to serve another folder or server then, state that under `[ssis.intended]` in the desired estate.

## A share of one node is replaced, and its packages are copied unless it is the role's own disk
# Tier: thorough
for path in 'N1\\E$\\Packages' 'N1\\Packages'; do
    finance
    sed -i 's/E:\\Packages/\\\\'"$path/" MsDtsSrvr.ini.xml
    plan_steps --change fix
    callboard plan estate.toml --change fix | labelled 'To do' | grep -i copy
    fixed
done
#> READY  3 steps, with an outage, takes about 8 s, can be rolled back
#> #  STEP
#> 1  Take SSIS offline
#> 2  Write E:\SSIS\MsDtsSrvr.ini.xml
#> 3  Bring SSIS online
#> NOTHING TO FIX
#> READY  3 steps, with an outage, takes about 8 s, can be rolled back
#> #  STEP
#> 1  Take SSIS offline
#> 2  Write E:\SSIS\MsDtsSrvr.ini.xml
#> 3  Bring SSIS online
#> To do    Before you start, copy the packages in \\N1\Packages to E:\Packages, with dtutil /COPY, because SSIS will no longer show them.
#> NOTHING TO FIX
## Such a share keeps its own folder, also if the disk has one named Packages
# Tier: thorough
finance -e "s/folder = \[/&{ path = 'E:\\\\Live', packages = ['Tax'] }, /"
sed -i 's/E:\\Packages/\\\\N1\\E$\\Live/' MsDtsSrvr.ini.xml
store_paths --change fix
#> <StorePath>E:\\Live
## An entry that the corrected checkpoint restores is no warning of the plan
# Tier: thorough
finance -e '/^checkpoint/s/150/100/' -e '/name = "N2"/s/ssis.reg/other.reg/; /name = "N2"/s/{ name = "MsDts[^}]*}//'
sed '/^@/d' ssis.reg > other.reg
callboard plan estate.toml --change fix | labelled Fixes Warning
#> Fixes    N2 has no registry entry for the SSIS configuration file (SSIS018)
## A finding that the fix plan leaves as a problem is not also a warning
finance -e "s/packages = \[\"Ledger\"\]/grant = [{ to = 'CORP\\\\ana', rights = [\"List Folders\", \"Read\"] }, { to = 'N2\\\\Etl', rights = [\"Write\"] }]/" \
    -e "/^client/s/ }/, groups = ['N1\\\\Etl', 'N2\\\\Etl'] }/" \
    -e 's/"Finance", owner-node = "N1"/"Finance", owner-node = "N2"/; s/restart-action = 1/&, state = "Offline"/'
sed -i 's/E:\\Packages/..\\Packages/' MsDtsSrvr.ini.xml
callboard plan estate.toml --change fix | labelled Problem Warning | grep SSIS014
#> Problem  needs a manual fix: "N2\Etl" is a local account, so its permission on "E:\Packages" counts only on N2 (SSIS014)
