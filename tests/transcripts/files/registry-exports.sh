# How registry exports are read, and what of them counts.

## Damaged bytes are reported once, at their column, and are not read as text as well
cat > n1.reg <<'END'
Windows Registry Editor Version 5.00
[HKEY_LOCAL_MACHINE\SOFTWARE\Harbor]
"Gap"=hex(2):53,,00,3a
"Typo"=hex(2):53,0g
"Comma"=hex(2):53\
  00
"Half"=hex(2):00,d8,00,00
"Long"=dword:000000001
END
callboard validate n1.reg --format github | sed -n 's/^::\(.*\) file=n1.reg,\(.*\),title=SYN010[^:]*::\(.*\)%0A.*/\1 \2: \3/p'
#> error line=3,col=17: a byte is missing before the `,`
#> error line=4,col=18: `0g` is not a byte
#> error line=6,col=3: a `,` is missing before `00`
#> warning line=7,col=8: some bytes are not readable characters
#> error line=8,col=8: `000000001` is not a dword

## A text may run over several lines, also if it begins with a quote or a line break
# Tier: thorough
cat > n1.reg <<'END'
Windows Registry Editor Version 5.00
[HKEY_LOCAL_MACHINE\SOFTWARE\Harbor]
"Quoted"="\"high\"
tide"
"Break"="
"
"Empty"=""
"Last"="x" ; a comment
END
callboard validate n1.reg | head -1
#> NO ERRORS  in n1.reg, and 1 note

## The entry of SSIS is found in any letter case, and its text ends at the first NUL
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
bytes=$(printf 'S:\\SSIS\\MsDtsSrvr.ini.xml\000old' | od -An -v -tx1 | xargs | tr ' ' ,)
cat > k2/n2.reg <<END
REGEDIT4
[HKEY_LOCAL_MACHINE\\software\\microsoft\\microsoft sql server\\130\\ssis]
"Port"=dword:00000087
"serviceconfigfile"=hex(2):$bytes
END
sed 's/.ServiceConfigFile//' ssis-same-role.toml > estate.toml
cp k2/n2.reg k2/n1.reg
callboard validate estate.toml | labelled Verdict Error Warning
#> 2 WARNINGS  in estate.toml; -v adds 3 notes
#> Warning  SSIS001 estate.toml:123: Integration Services is clustered (resource `SSIS`), which Microsoft does not recommend
#> Warning  SSIS027 estate.toml:123: `SSIS` shares the network name of `SQL Server`, but one Microsoft page asks for a separate name

## A key exists if the export has only a key below it
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
printf 'REGEDIT4\n[HKLM\\SOFTWARE\\Microsoft\\SQL Server Cryptographic Provider\\Vault]\n' > k2/n1.reg
printf 'REGEDIT4\n[HKLM\\SOFTWARE\\Microsoft]\n' > k2/n2.reg
callboard validate ssis-same-role.toml | grep 'encryption provider'
#> Warning  CLU029 ssis-same-role.toml:36: the registry key of the encryption provider is on `N1` but not on `N2`, and no checkpoint of `SQL Server` covers it

## `diff` shows the path of the configuration file from an export, and no other value
# Tier: thorough
for side in old new; do
  cat > $side.toml <<END
windows-server = '2019'
node = [{ name = 'N1', registry = '$side.reg' }]
group = [{ name = 'G' }]
resource = [{ name = 'Disk', type = 'Physical Disk', group = 'G' }]
END
  cat > $side.reg <<END
REGEDIT4
[HKLM\\SOFTWARE\\Microsoft\\Microsoft SQL Server\\150\\SSIS\\ServiceConfigFile]
@="S:/$side.ini.xml"
"Password"="$side-secret"
[HKLM\\SOFTWARE\\Harbor]
@="$side-secret"
END
done
callboard diff old.toml new.toml | labelled Change
#> Change   node N1: registry key 150\ssis\serviceconfigfile = S:/old.ini.xml -> S:/new.ini.xml

## A backslash at the end of a line is quoted alone
printf 'REGEDIT4\n[HKLM\\SOFTWARE\\Harbor]\n"Path"="S:\\\n' > n1.reg
callboard validate n1.reg | without_next | grep SYN010
#> Error    SYN010 n1.reg:3: `"S:\` has no closing `"`
#> Warning  SYN010 n1.reg:3: `\` is not a valid escape, so an import drops the backslash
