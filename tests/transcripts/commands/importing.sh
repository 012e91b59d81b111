# What `import` says, and exports in the place of an estate.

## The collector is printed with the line ends of Windows
callboard import --collector | head -1 | tr '\r' '$'
#> <#$

## An import counts only what it found, and asks for the nodes and the release
# Tier: thorough
cat > groups.txt <<'END'
PS C:\> Get-ClusterGroup

Name State
---- -----
Shop Online
END
callboard import groups.txt
#> IMPORTED, WITH GAPS  a cluster: 1 role
#>
#> To do    no file names the version of Windows Server; import again with it, as in --windows-server 2019
#> Unknown  the settings that only the collector reads
#>          to collect it, run the collector on any node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1
#> Wrote    imported/estate.toml and 1 more file
#>
#> Next     no file names a node; import the output of this into the same folder:
#>            Get-ClusterNode | Format-List *
#> Only files were read; your cluster was not touched. More: -v
callboard what-if groups.txt move Shop
#> error: cannot read `groups.txt`: it lists no nodes; put it into a folder with the output of Get-ClusterNode, and name the folder
#> [exit 2]

## A file of no known format fails the import
# Tier: thorough
echo 'Milk, eggs, bread' > list.txt
callboard import list.txt
#> NOT IMPORTED  the files describe no cluster
#>
#> Warning  list.txt:1: nothing was taken from it: it is no known export
#> Skipped  1 item in the files was not imported (--show not-understood)
#>
#> FILE      READ AS
#> list.txt  no known export
#>
#> Next     add the output of Get-ClusterNode and Get-ClusterResource, or the file that this script writes on a node:
#>            callboard import --collector -o collect.ps1
#> Only files were read; your cluster was not touched. More: -v
#> [exit 2]

## A folder without exports is named
mkdir empty other
callboard import empty other
#> error: no export in `empty`
#> [exit 4]

## What an import wrote is not read again with its folder, unless it is named
# Tier: thorough
take tests/fixtures/exports/alma.collected.json
callboard import . -o prod > /dev/null
callboard import . -o prod --show files | sed -n '/^files/,$p' | cut -c1-90
#> files
#>   ./alma.collected.json: collect.ps1
callboard import . prod/files/of-alma2.reg -o prod --show files | sed -n '/^files/,$p'
#> files
#>   ./alma.collected.json: collect.ps1
#>   prod/files/of-alma2.reg: registry of a node

## Beyond the first few, findings are counted
# Tier: thorough
{
  printf 'PS C:\\> Get-ClusterNode\n\nName State\n---- -----\nN1   Up\n'
  for n in 2 3 4 5 6 7 8; do echo "N$n   Paused"; done
} > nodes.txt
callboard import nodes.txt --windows-server 2019 | labelled Verdict Warning Note
#> IMPORTED, WITH GAPS  a cluster: 8 nodes
#> Warning  nodes.txt:6: node `N2` is Paused
#>          nodes.txt:7: node `N3` is Paused
#>          nodes.txt:8: node `N4` is Paused
#>          nodes.txt:9: node `N5` is Paused
#>          3 more findings (--show findings)
callboard import nodes.txt --windows-server 2019 --show findings,not-understood | sed -n '/^findings/,$p' | sed -n '1,2p;$p'
#> findings
#>   nodes.txt:6: node `N2` is Paused
#>   nodes.txt:12: node `N8` is Paused
callboard what-if nodes.txt --windows-server 2019 pause N1 --format lines | grep '^warning'
#> warning: nodes.txt:6: node `N2` is Paused
#> warning: nodes.txt:7: node `N3` is Paused
#> warning: nodes.txt:8: node `N4` is Paused
#> warning: nodes.txt:9: node `N5` is Paused
#> warning: nodes.txt:10: node `N6` is Paused
#> warning: 2 more: callboard import nodes.txt

## An export can come from standard input, and the name of its estate works as an argument
printf 'PS C:\\> Get-ClusterNode\n\nName State\n---- -----\nN1   Up\nN2   Up\n' > nodes.txt
callboard validate - --windows-server 2019 --only CLU009 < nodes.txt | head -1
#> NO ERRORS  in -/as-imported
callboard validate nodes.txt/as-imported --windows-server 2019 --only CLU009 | head -1
#> NO ERRORS  in nodes.txt

## An estate of one's own may be named `as-imported`
# Tier: thorough
mkdir prod
printf 'PS C:\\> Get-ClusterNode\n\nName State\n---- -----\nN1   Up\nN2   Up\n' > prod/nodes.txt
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\n" > prod/as-imported
callboard validate prod/as-imported --only CLU009 | head -1
#> FIX NEEDED  1 problem in prod

## In a folder of exports, configuration files are checked by themselves, and the cluster's own exports are not
# Tier: thorough
mkdir exports && cd exports
take tests/fixtures/exports/cluster.reg scenarios/estates/k2/unclosed.ini.xml
echo '<project/>' > pom.xml
callboard validate . --windows-server 2019 --only SSIS021 | grep -A1 '^1 ERROR\|^Error'
#> 1 ERROR  in 2 files
#>
#> --
#> Error    SSIS021 ./unclosed.ini.xml:8: `<ServerName>` is not closed
#> Try      write `</ServerName>` before `</Folder>`; then restart SSIS

## An export that makes no cluster is refused, unless other files beside it can be checked
mkdir exports && cd exports
printf 'PS C:\\> Get-ClusterNode\n\nName State\n---- -----\nN1   Up\n' > nodes.txt
callboard validate .
#> error: cannot read `.`: it does not name the release of Windows Server; add it, as in --windows-server 2019
#> [exit 2]
take scenarios/estates/k2d/MsDtsSrvr.ini.xml
callboard validate . | head -3
#> 1 WARNING  in 2 files
#>
#> Warning  CLU041 .:1: `.` is not checked as a cluster: it does not name the release of Windows Server; add it, as in --windows-server 2019

## A file in a folder of exports that can't be read does not stop the others
mkdir exports && cd exports
printf 'PS C:\\> Get-ClusterNode\n\nName State\n---- -----\nN1   Up\n' > nodes.txt
printf 'Windows Registry Editor Version 5.00\n\0\0\0' > n1.reg
printf '<DtsServiceConfiguration>\377' > MsDtsSrvr.ini.xml
callboard validate . --windows-server 2019 --only SYN,SSIS021 | grep -o -e '^[0-9].*' -e '[A-Z]*[0-9]\{3\} [^ ]*' -e '^.exit.*'
#> 3 ERRORS  in 3 files
#> SYN004 ./n1.reg:
#> SSIS021 ./MsDtsSrvr.ini.xml:1:
#> SSIS021 ./MsDtsSrvr.ini.xml:1:
#> [exit 2]

## An import without findings says so when they are asked for
# Tier: thorough
printf 'PS C:\\> Get-ClusterNode\n\nName State\n---- -----\nN1   Up\n' > nodes.txt
callboard import nodes.txt --show findings | tail -1
#> This result has no findings.
