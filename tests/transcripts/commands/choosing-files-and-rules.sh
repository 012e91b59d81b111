# Which files and rules `validate` looks at, and how it shows what it finds.

## Hiding acknowledged findings hides a warning, but never an error
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Shop' }]
resource = [{ name = 'SHOP', type = 'Network Name', group = 'Shop' }]
acknowledge = [{ rule = 'CLU009', reason = 'a lab' }, { rule = 'CLU016', reason = 'a lab' }]
END
callboard validate estate.toml --only CLU009,CLU016 --hide-acknowledged
#> 1 ERROR  in estate.toml
#>
#> Error    CLU016 estate.toml:4: Network Name `SHOP` cannot come online, because it depends on no IP Address
#> Try      add an IP Address of the same role to its dependencies
#>
#> Next     read more about the first finding:
#>            callboard explain CLU016
#> Only files were checked, not your cluster. More: -v
#> [exit 1]

## A mistake that keeps the chosen rule from being checked is reported with it
printf "windows-server = '2019'\nnmae = 'Shop'\n" > estate.toml
callboard validate estate.toml --only CLU009 --format brief
#> 2 errors in estate.toml.
#> Error    SYN005 estate.toml:1: the estate has no node
#>          SYN002 estate.toml:2: unknown key `nmae`
#> Next     read more about the first finding:
#>            callboard explain SYN005
#> [exit 1]
take scenarios/estates/k2/unclosed.ini.xml
callboard validate unclosed.ini.xml --only SSIS015 --format brief
#> 1 error in unclosed.ini.xml.
#> Error    SSIS021 unclosed.ini.xml:8: `<ServerName>` is not closed
#> Next     read more about the first finding:
#>            callboard explain SSIS021
#> [exit 1]

## Other errors stay hidden when one rule about the configuration file is chosen
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
sed -i '/^\[\[checkpoint/,/^key/d' ssis-own-role.toml
callboard validate ssis-own-role.toml --only SSIS010 | head -1
#> 1 ERROR  in ssis-own-role.toml
callboard validate ssis-own-role.toml --only SSIS015 | head -1
#> NO ERRORS  in ssis-own-role.toml, and 1 note

## A pattern of files ignores letter case, and has at most 64 pairs of braces
# Tier: thorough
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\n" > Lab.toml
callboard validate Lab.toml --only CLU009 --per-file-ignore 'LAB.*:CLU009' | grep -c CLU009
#> 0
braces() { for n in $(seq $1); do printf '{'; done; printf Lab; for n in $(seq $1); do printf '}'; done; }
callboard validate Lab.toml --only CLU009 --per-file-ignore "$(braces 64).toml:CLU009" | grep -c CLU009
#> 0
callboard validate Lab.toml --per-file-ignore "$(braces 65).toml:CLU009" | grep -o 'a pattern has.*'
#> a pattern has at most 64 pairs of braces

## A file that is named twice is checked once
# Tier: thorough
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\n" > estate.toml
callboard validate estate.toml ./estate.toml --only CLU009 | head -1
#> FIX NEEDED  1 problem in estate.toml

## A configuration file alone leaves open whether it fits its cluster
# Tier: thorough
take scenarios/estates/k2d/MsDtsSrvr.ini.xml
callboard validate MsDtsSrvr.ini.xml
#> NO ERRORS  in MsDtsSrvr.ini.xml
#>
#> Unknown  whether the file fits its cluster; validate the estate file that refers to it
#>
#> Next     check what is unknown above
#> Only files were checked, not your cluster. More: -v

## A section is found in any letter case, and an empty one says so
# Tier: thorough
printf "windows-server = '2019'\nnode = [{ name = 'N1' }, { name = 'N2' }]\n" > estate.toml
callboard validate estate.toml --only CLU009 --show sources | tail -1
#> This result has no sources.
callboard validate estate.toml --only CLU007 --show SOURCES | sed -n '/^warning\[/,$p'
#> warning[CLU007]: there are 2 voting nodes and no witness: the cluster can stop if N1 or N2 fails
#>  --> estate.toml:1:1
#>   |
#> 1 | windows-server = '2019'
#>   | ^
#>   |
#>   = help: add a witness
#>   = note: documented: wsfc:W-Q-01, wsfc:W-Q-09, wsfc:W-Q-13; `callboard explain CLU007`
#> [exit 1]

## Two places of a finding are drawn together up to 16 KiB apart, and each by itself beyond that
# Tier: thorough
estate() {
  { printf "windows-server = '2019'\n[[node]]\nname = 'N1'\n"; yes '' | head -$1; printf "[[node]]\nname = 'n1'\n"; } > estate.toml
  callboard validate estate.toml --only CLU011 --show sources | sed -n '/^error\[/,/= help/p' | grep -v '^ *|$'
}
estate 16363
#> error[CLU011]: two nodes are named `n1` (Windows ignores case)
#>      --> estate.toml:16368:8
#>     3 | name = 'N1'
#>       |        ---- the first one
#> ...
#> 16368 | name = 'n1'
#>       |        ^^^^
#>       = help: rename one of them
estate 16364
#> error[CLU011]: two nodes are named `n1` (Windows ignores case)
#>      --> estate.toml:16369:8
#> 16369 | name = 'n1'
#>       |        ^^^^
#>      ::: estate.toml:3:8
#>     3 | name = 'N1'
#>       |        ---- the first one
#>       = help: rename one of them

## A finding about two files shows the line of each
# Tier: thorough
printf "windows-server = '2019'\nnode = [{ name = 'N1' }, { name = 'N2' }]\ngroup = [{ name = 'Shop' }]\n" > estate.toml
cat > scenario.toml <<'END'
title = 'One owner'
estate = 'estate.toml'
change.resource = [{ name = 'Data', type = 'Physical Disk', group = 'Shop', possible-owners = ['N1'] }]
END
callboard validate scenario.toml --only CLU003 --show sources | sed -n '/^warning\[/,/= help/p'
#> warning[CLU003]: only `N1` can own role `Shop`: if that node fails, the role cannot fail over
#>  --> estate.toml:3:19
#>   |
#> 3 | group = [{ name = 'Shop' }]
#>   |                   ^^^^^^
#>   |
#>  ::: scenario.toml:3:29
#>   |
#> 3 | change.resource = [{ name = 'Data', type = 'Physical Disk', group = 'Shop', possible-owners = ['N1'] }]
#>   |                             ------ can run only on N1
#>   |
#>   = help: make a second node a possible owner of every resource in the role

## A line of more than 2,000 bytes and an empty line are named, but not drawn
# Tier: thorough
estate() {
  printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\nnmae = '%$1s'\n" '' > estate.toml
  callboard validate estate.toml --only SYN002 --show sources | sed -n '/^error\[/,/= help/p' | cut -c1-60
}
estate 1991
#> error[SYN002]: unknown key `nmae`
#>  --> estate.toml:3:1
#>   |
#> 3 | nmae = '
#>   | ^^^^
#>   |
#>   = help: did you mean `name`?
estate 1992
#> error[SYN002]: unknown key `nmae`
#> --> estate.toml:3:1
#>  = help: did you mean `name`?
echo > empty.toml
callboard validate empty.toml --show sources | sed -n '/^error\[/,/^$/p'
#> error[SYN005]: the estate has no `windows-server`
#> --> empty.toml:1:1
#>  = help: add the release, for example `windows-server = "2012 R2"`; heartbeats, quorum and defaults depend on it
#>  = note: documented: format; `callboard explain SYN005`
#>
#> error[SYN005]: the estate has no node
#> --> empty.toml:1:1
#>  = help: add a `[[node]]` with a `name`
#>  = note: documented: format; `callboard explain SYN005`
#> [exit 1]

## A drawn line keeps its accents and loses what can't be seen
# Tier: thorough
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\nnmae = 'Z\303\274rich\342\200\256'\n" > estate.toml
callboard validate estate.toml --only SYN002 --show sources | grep '^3 |'
#> 3 | nmae = 'Zürich�'

## `--show-harm` says what the rule asks for, and then simulates the opposite
callboard validate --show-harm SSIS010 | sed -n '1,3p;/^Problem/p;/^Cause/p;/^before/p;/^timeline/p;/^.exit/p'
#> SSIS010 asks that SSIS must have a registry checkpoint for the path of its configuration file. This is what happens otherwise:
#>
#> PASS  Without a registry checkpoint, the second node loads its local configuration: 4 of 4 expectations met
#> Problem  SSIS starts on N2 with the wrong configuration, yet shows Online
#> Cause    it reads a different configuration file
#> timeline, with {events}

## A file in another encoding is refused with the way to save it
printf "name = 'Z\374rich'\n" > estate.toml
callboard validate estate.toml | sed 's/.* is not text/... is not text/'
#> ... is not text at byte 9: byte 0xfc in line 1 is not UTF-8; convert it with `iconv -f CP1252 -t UTF-8 'estate.toml' > 'estate.toml'.utf8 && mv 'estate.toml'.utf8 'estate.toml'`; replace 1252 for another code page, such as 850 of sqlcmd without -u
#> [exit 2]

## An estate can come from standard input
# Tier: thorough
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\n" | callboard validate - --only CLU009 | head -1
#> FIX NEEDED  1 problem in -

## A path through a file is not called a folder
touch notes
callboard validate notes/estate.toml
#> error: cannot read `notes/estate.toml`: Not a directory (os error 20)
#> [exit 2]

## A backslash separates folders, as on Windows
# Tier: thorough
mkdir prod
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\n" > prod/estate.toml
callboard validate 'prod\estate.toml' --only CLU009 | head -1
#> FIX NEEDED  1 problem in prod/estate.toml

## Help and the version go to standard output, and a usage error to standard error
# Tier: thorough
"$PROGRAM" --help 2> /dev/null | head -1
#> Validates and simulates a Windows failover cluster from its export, or from an estate file
"$PROGRAM" --nonsense 2>&1 > /dev/null | head -1
#> error: unexpected argument '--nonsense' found

## The answer names a profile that the estate chooses
# Tier: thorough
{ echo "profile = 'seed-strict'"; callboard explain shipped:k2d; } | callboard validate - --only CLU009 | head -2
#> NO ERRORS  in -
#>
