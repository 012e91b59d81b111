# Command lines and files that came through a mail or a document.

## A typographic dash in front of an option is read as hyphens
callboard what-if shipped:k2 lose N2 --format brief --horizon 2h > plain.txt
callboard what-if shipped:k2 lose N2 —format=brief –horizon 2h | cmp - plain.txt && echo same

#> same
## Blanks around a name do not make it another one
# Tier: thorough
printf 'windows-server = "2019"\n[[node]]\nname = "N1"\n[[group]]\nname = "Sales"\n[[resource]]\nname = "Data"\ntype = "Physical Disk"\ngroup = "Sales"\n' > a.toml
sed 's/name = "\(.*\)"/name = " \1 "/' a.toml > b.toml
callboard diff a.toml b.toml --format json | grep only_in

#>   "only_in_a": [],
#>   "only_in_b": [],
## The bytes of a registry value go on after an empty line
printf '%s\n\n' 'Windows Registry Editor Version 5.00' '[HKEY_LOCAL_MACHINE\SOFTWARE\Quay]' '"Seal"=hex:01,\' '  02' > spaced.reg
callboard validate spaced.reg | head -1

#> NO ERRORS  in spaced.reg, and 1 note
## The XML declaration has a fixed order, and only yes or no for standalone
# Tier: thorough
for rest in 'standalone="true"' 'standalone="yes" encoding="utf-8"' 'encoding="utf-8" standalone="no"'; do
    printf '<?xml version="1.0" %s?><DtsServiceConfiguration/>' "$rest" > MsDtsSrvr.ini.xml
    callboard validate MsDtsSrvr.ini.xml | grep -c 'declaration is not valid'
done

#> 1
#> 1
#> 0
## A file that declares a code page and is saved as UTF-8 is a warning
# Tier: thorough
for page in windows-1252 iso-8859-2; do
    printf '<?xml version="1.0" encoding="%s"?><DtsServiceConfiguration><!-- Données --></DtsServiceConfiguration>' $page > MsDtsSrvr.ini.xml
    callboard validate MsDtsSrvr.ini.xml | grep 'saved as'
done

#> Warning  SSIS021 MsDtsSrvr.ini.xml:1: the file declares the encoding `windows-1252`, but is saved as UTF-8, so the service reads `é` as `Ã©`
#> Warning  SSIS021 MsDtsSrvr.ini.xml:1: the file declares the encoding `iso-8859-2`, but is saved as UTF-8, so the service reads `é` as `ĂŠ`
## A cell of CSV with a semicolon is quoted, and a SARIF result always has a line
printf 'windows-server = "2019"\n"a;=1" = 1\n[[node]]\nname = "N1"\n' > estate.toml
callboard validate estate.toml --format csv | grep -o '"unknown key[^"]*"'
printf 'Windows Registry Editor Version 5.00\n' > empty.reg
callboard validate empty.reg --format sarif | grep -m1 startLine
#> "unknown key `a;=1` (estate.toml:2:1)"
#>                   "startLine": 1,
