# How the encoding and the kind of a file are told, and what is said about a file of the wrong kind.

## Binary data is not taken for UTF-16 because every other byte is zero
# Tier: thorough
for start in '\001\000A\000' 'A\000\001\000' '\000\001\000A' '\000A\000\001'; do
  printf "$start" > estate.toml
  callboard validate estate.toml | grep -o 'is not text at byte [0-9]*: a NUL byte'
done
#> is not text at byte 1: a NUL byte
#> is not text at byte 1: a NUL byte
#> is not text at byte 0: a NUL byte
#> is not text at byte 0: a NUL byte

## An archive is named as one
printf 'PK\003\004' > estate.toml
callboard validate estate.toml
#> error: cannot read `estate.toml`: it is not text at byte 0: a ZIP archive or an Office document; save it as UTF-8, or export it again
#> [exit 2]

## An export in ANSI is read, unless UTF-16 was appended to it or it is marked as UTF-8
# Tier: thorough
printf 'REGEDIT4\n[HKEY_LOCAL_MACHINE\\SOFTWARE\\Caf\351]\n' > ansi.reg
{ cat ansi.reg; printf 'x\000'; } > appended.reg
{ printf '\357\273\277'; cat ansi.reg; } > marked.reg
for file in ansi appended marked; do callboard validate $file.reg | head -1; done
#> NO ERRORS  in ansi.reg, and 1 note
#> error: cannot read `appended.reg`: it is not text at byte 45: a NUL byte: this is not a text file, or UTF-16 was appended to it, as `>>` of Windows PowerShell does; save it as UTF-8, or export it again
#> error: cannot read `marked.reg`: it is not text at byte 44: byte 0xe9 in line 2 is not UTF-8; save it as UTF-8, or export it again

## A configuration file is read in the encoding that it declares, if .NET knows that name
declare() { printf '<?xml version="1.0" encoding="%s"?>\n<DtsServiceConfiguration/>\n' $1 > $1.xml; }
declare UTF8; declare IBM850; declare utf-16
echo '<DtsServiceConfiguration/>' | as_powershell_saves > undeclared.xml
callboard validate *.xml | labelled Error
#> Error    SSIS021 UTF8.xml:1: .NET does not know the encoding `UTF8`
#>          SSIS021 utf-16.xml:1: the file declares the encoding `utf-16`, but is not saved as UTF-16

## A file in ANSI that declares UTF-8, or nothing, is refused at its first accent
# Tier: thorough
printf '<DtsServiceConfiguration><!-- Caf\351 --></DtsServiceConfiguration>\n' > undeclared.xml
echo '<?xml version="1.0" encoding="utf-8"?>' | cat - undeclared.xml > declared.xml
callboard validate declared.xml undeclared.xml --format github | without_next | grep SSIS021 | sed 's/%0A.*//'
#> ::error file=declared.xml,line=2,col=34,title=SSIS021 unreadable-configuration::this character is saved as ANSI, but the service reads the file as UTF-8
#> ::error file=undeclared.xml,line=1,col=34,title=SSIS021 unreadable-configuration::this character is saved as ANSI, but the service reads the file as UTF-8

## What is not an export is told apart: an empty file, the output of `reg query`, and anything else
: > empty.reg
printf '\nHKEY_LOCAL_MACHINE\\SOFTWARE\n    Name    REG_SZ    x\n' > query.reg
echo 'Ask Ines for the export.' > note.reg
callboard validate empty.reg query.reg note.reg --format github | without_next | grep SYN010
#> ::error file=empty.reg,line=1,col=1,title=SYN010 registry-export-syntax::`empty.reg` is not a registry export: it is empty%0Ahelp: create one with `reg export "KEY" FILE.reg`
#> ::error file=query.reg,line=1,col=1,title=SYN010 registry-export-syntax::`query.reg` is not a registry export: it looks like the output of `reg query`%0Ahelp: create one with `reg export "KEY" FILE.reg`
#> ::error file=note.reg,line=1,col=1,title=SYN010 registry-export-syntax::`note.reg` is not a registry export%0Ahelp: create one with `reg export "KEY" FILE.reg`

## An empty configuration file is one without an element, and not a file of another kind
# Tier: thorough
: > empty.xml
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', file = [{ path = 'C:\MsDtsSrvr.ini.xml', from = 'empty.xml' }] }]
END
callboard validate estate.toml | without_next | grep SSIS021
#> Error    SSIS021 empty.xml:1: the file has no XML element

## A file that a scenario names as its estate is not quoted if it belongs to another program
# Tier: thorough
cat > scenario.toml <<'END'
title = 'The estate is all in the change'
estate = 'other.toml'
change = { windows-server = '2019', node = [{ name = 'N1' }] }
END
with() { printf "$1" > other.toml; callboard validate scenario.toml | labelled Verdict Error; }
with "[client]\npassword = 'tide'\n"
#> 1 ERROR  in scenario.toml
#> Error    SYN001 scenario.toml:2: `other.toml` is not an estate
with 'tide\n'
#> 1 ERROR  in scenario.toml
#> Error    SYN001 scenario.toml:2: `other.toml` is not an estate
with "[cluster]\nname = 'HARBOR'\n"
#> FIX NEEDED  1 problem in scenario.toml

## A path with a drive letter is not taken to be relative to the estate
# Tier: thorough
mkdir prod
cat > prod/estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', registry = 'D:\Exports\n1.reg' }]
END
callboard validate prod/estate.toml | labelled Error
#> Error    SYN007 prod/estate.toml:2: `D:/Exports/n1.reg` cannot be read: there is no such file

## Outside Windows, a backslash in the name of an estate is no folder
# Tier: thorough
printf "windows-server = '2019'\nnode = [{ name = 'N1', registry = 'n1.reg' }]\n" > 'prod\estate.toml'
echo REGEDIT4 > n1.reg
callboard validate 'prod\estate.toml' | head -1
#> FIX NEEDED  1 problem in prod\estate.toml

## An export in the place of an estate is named, and none of it is quoted
printf 'REGEDIT4\n[HKLM\\SOFTWARE\\Harbor]\n"Password"="tide"\n' > n1.reg
callboard what-if n1.reg node-power-off N1
#> error[SYN001]: `n1.reg` is a registry export; estates and scenarios are TOML
#> --> n1.reg:1:1
#>  = help: use the estate that refers to this file, or check the file with `callboard validate`
#>  = note: for more, run `callboard explain SYN001`
#>
#> error: fix the errors in `n1.reg` first
#> [exit 2]

## A file that is no text is named once
printf "name = 'Z\374rich'\n" > estate.toml
callboard validate estate.toml
#> error: cannot read `estate.toml`: it is not text at byte 9: byte 0xfc in line 1 is not UTF-8; convert it with `iconv -f CP1252 -t UTF-8 'estate.toml' > 'estate.toml'.utf8 && mv 'estate.toml'.utf8 'estate.toml'`; replace 1252 for another code page, such as 850 of sqlcmd without -u
#> [exit 2]

## A dot before three zeros could separate thousands, and is refused
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', node-id = 1.000 }, { name = 'N2', node-id = 2.0 }]
[cluster]
same-subnet-threshold = 20.000
same-subnet-delay = '1.000 s'
END
callboard validate estate.toml --format github | grep -o 'SYN003.*'
#> SYN003 wrong-value::expected a whole number from 0 to 65535, found the number `1.0`%0Ahelp: write only digits, without a decimal point or a thousands separator
#> SYN003 wrong-value::expected a whole number from 0 to 4294967295, found the number `20.0`%0Ahelp: write only digits, without a decimal point or a thousands separator
#> SYN003 wrong-value::`1.000 s` is not a duration%0Ahelp: 250 to 2000 milliseconds, or a text with a unit such as "15min"
