# What `--output` and `--suggest` write, and what they leave alone.

## A result never replaces the state of an import, but it replaces a report that only quotes one
take tests/fixtures/exports/alma.collected.json
callboard import alma.collected.json -o prod > /dev/null
callboard rules -o prod/last-import.state
#> error: cannot write `prod/last-import.state`: it describes a cluster, and a result never replaces that: name another file
#> [exit 2]
{ seq 100; head -c 100 prod/last-import.state; } > report.txt
callboard rules -o report.txt; head -1 report.txt
#> Kept the earlier report.txt as report.txt.old.
#> Wrote report.txt.
#> SSIS001  warning  SSIS should run outside the cluster, as Microsoft recommends

## A result replaces neither a folder nor a pipe, and follows no link to nowhere
mkdir reports
callboard rules -o reports
#> error: cannot write `reports`: it is a folder
#> [exit 2]
mkfifo pipe
callboard rules -o pipe
#> error: cannot write `pipe`: it is not a regular file
#> [exit 2]
ln -s gone.txt link.txt
callboard rules -o link.txt
#> error: cannot write `link.txt`: it links to a file that is not there
#> [exit 2]
ln -s loop.txt loop.txt
callboard rules -o loop.txt
#> error: cannot write `loop.txt`: Too many levels of symbolic links (os error 40)
#> [exit 2]

## What an interrupted run left is removed, and files that only look like it stay
touch .report.txt.Ab3dEf7h.callboard-new .report.txt.mine.callboard-new .report.txt.my-notes.callboard-new
callboard rules -o report.txt
#> note: an earlier run was interrupted before it changed `report.txt`
#> Wrote report.txt.
ls -A
#> .report.txt.mine.callboard-new
#> .report.txt.my-notes.callboard-new
#> report.txt

## `--confine-to` needs a folder
touch notes
callboard validate shipped:m3 --confine-to notes
#> error: cannot read `notes`: there is no such folder
#> [exit 2]

## An import does not rewrite a file that stays the same
take tests/fixtures/exports/alma.collected.json
callboard import alma.collected.json -o prod > /dev/null
touch -t 200101010000 prod/estate.toml marker
callboard import alma.collected.json -o prod > /dev/null
[ prod/estate.toml -nt marker ] && echo rewritten || echo untouched
#> untouched

## Handing a plan over again leaves its files alone, and refuses to replace one that was edited
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Shop', failover-threshold = 1 }]
END
sed 's/threshold = 1/threshold = 2/' now.toml > desired.toml
callboard plan now.toml desired.toml -o plan.json > /dev/null
callboard apply plan.json --backend script > /dev/null
touch -t 200101010000 apply.ps1 marker
callboard apply plan.json --backend script | head -1
#> WRITTEN  the script is apply.ps1, with checklist.md and ansible.yml beside it
[ apply.ps1 -nt marker ] && echo rewritten || echo untouched
#> untouched
echo 'Ask Pat first.' >> checklist.md
callboard apply plan.json --backend script
#> error: cannot write `checklist.md`: it belongs to another plan, or was edited: choose another folder with -o
#> [exit 2]
grep -c Pat checklist.md
#> 1

## A correction is not written to standard input or to a shipped file
# Tier: thorough
callboard explain shipped:k2d | sed 's/"Manual"/"Automatic"/' | callboard validate - --suggest --write
#> error: cannot write `-`: it came from standard input
#> [exit 2]
callboard validate shipped:k2-before --suggest --write
#> error: cannot write `shipped:estates/k2/shipped-default.ini.xml`: files that ship with callboard are never changed; name a file of your own
#> [exit 2]

## Nothing is suggested before the syntax is right
printf "nmae = 'Shop'\n" > estate.toml
callboard validate estate.toml --suggest
#> 0 of 3 findings have an automatic fix, 0 files to change
#> fix the SYN findings by hand first
#> [exit 1]

## Two estates that share a file get one patch, and a warning if they need different ones
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
sed -i 's/SQLV1/localhost/' k2d/MsDtsSrvr.ini.xml
cp ssis-own-role.toml twin.toml
callboard validate ssis-own-role.toml twin.toml --only SSIS015 --suggest | grep -v '^ '
#> --- ./k2d/MsDtsSrvr.ini.xml
#> +++ ./k2d/MsDtsSrvr.ini.xml
#> @@ -5,7 +5,7 @@
#> -      <ServerName>localhost</ServerName>
#> +      <ServerName>SQLV1</ServerName>
#> 2 of 4 findings have an automatic fix, 1 file to change
#> this changes only the files; `callboard explain CODE` shows how to change the cluster
#> [exit 1]
sed -i 's/SQLV1/SQLV2/' twin.toml
callboard validate ssis-own-role.toml twin.toml --only SSIS015 --suggest | grep -v '^ '
#> note: two estates need different changes to k2d/MsDtsSrvr.ini.xml; the first is used
#> --- ./k2d/MsDtsSrvr.ini.xml
#> +++ ./k2d/MsDtsSrvr.ini.xml
#> @@ -5,7 +5,7 @@
#> -      <ServerName>localhost</ServerName>
#> +      <ServerName>SQLV1</ServerName>
#> 2 of 4 findings have an automatic fix, 1 file to change
#> this changes only the files; `callboard explain CODE` shows how to change the cluster
#> [exit 1]

## A patch quotes a file name as git does where it has unusual characters
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
sed -i 's/"Manual"/"Automatic"/' ssis-own-role.toml
header() { cp ssis-own-role.toml "$1"; callboard validate "$1" --only SSIS035 --suggest | grep -a '^---'; }
header 'the"new"_one.toml'
#> --- "./the\042new\042_one.toml"
header "$(printf 'no\342\200\213space.toml')"
#> --- "./no\342\200\213space.toml"
header "$(printf 'z\374rich.toml')"
#> --- "./z\374rich.toml"

## A patch names a file outside the working folder so that it can be found
# Tier: thorough
mkdir estates work && cd estates
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
sed -i 's/"Manual"/"Automatic"/' ssis-own-role.toml
cd ../work
callboard validate "${PWD%/work}/estates/ssis-own-role.toml" --only SSIS035 --suggest | grep '^---'
#> --- FOLDER/estates/ssis-own-role.toml

## A file in UTF-16 gets a binary patch for `git apply`, below the change as a comment
as_powershell_saves > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
[cluster]
same-subnet-threshold = 30
cross-subnet-threshold = 20
END
callboard validate estate.toml --only CLU012 --suggest | grep -v -e 'automatic fix' -e '^this changes'
#> # estate.toml
#> # @@ -2,4 +2,4 @@
#> #  node = [{ name = 'N1' }, { name = 'N2' }]
#> #  [cluster]
#> #  same-subnet-threshold = 30
#> # -cross-subnet-threshold = 20
#> # +cross-subnet-threshold = 30
#> diff --git a/estate.toml b/estate.toml
#> index 04d462d4bbb07df981749c8571d5c9b93b98af45..951e8b1c8aafadb6b708746a509aefe12c8282a8
#> GIT binary patch
#> delta 79
#> zc$^K2xe0(U07aiE1q(ND0YR`6Tt*F~kOXoplI1c^@~`3_)l}0F8eF_Y0!iHE!h^?>
#> Xl`>A7RqOQl`PjJSlY@o1uM<cEjf)N>
#>
#> delta 79
#> zc$^K2xe0(U07aiE1q(ND0YNMUmr(;LB!L`@WVwu!{Hyp!HPv*41{W`pKoWPk@Zhmz
#> XrHs>N)jB<XJ~nRo<X~a$>jcsOjeHIx
#>
#> `estate.toml` is not plain UTF-8: `git apply` and `--write` can change it, `patch` can't

## A file with a control character near the change gets a binary patch too
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
sed "0,/\"Manual\"/s//\"Automatic\" # $(printf '\342\200\256')/" ssis-own-role.toml > estate.toml
callboard validate estate.toml --only SSIS035 --suggest | grep -e start-type -e GIT
#> # -start-type = "Automatic" # \u{202e}
#> # +start-type = "Manual" # \u{202e}
#> GIT binary patch

## A counter-example above the working folder names its estate so that it runs
mkdir work && cd work
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Shop', owner-node = 'N1' }]
resource = [{ name = 'Till', type = 'Generic Application', group = 'Shop', possible-owners = ['N1'] }]
promise = [{ group = 'Shop', is = 'Online', after = 'any-one-loss' }]
END
callboard sweep estate.toml --counterexample ../found.toml > /dev/null
grep '^estate' ../found.toml
#> estate = "FOLDER/work/estate.toml"
callboard run ../found.toml | head -1
#> FAIL  a recovery objective is broken at 1 min 20.6 s: Shop is Offline on N2; 1 of 1 expectation not met in `Promised: Shop is Online once at rest after any-one-loss`

## `--force` lets a counter-example replace an earlier one
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Shop' }]
resource = [{ name = 'Till', type = 'Physical Disk', group = 'Shop' }]
promise = [{ group = 'Shop', is = 'Online', after = 'any-one-loss' }]
END
echo '# An earlier one.' > found.toml
callboard sweep estate.toml --counterexample found.toml
#> error: cannot write `found.toml`: it is there already; --force overwrites it
#> [exit 2]
callboard sweep estate.toml --counterexample found.toml --force > /dev/null
grep -e '^estate' -e '^validate' found.toml
#> estate = "estate.toml"

## `--confine-to` binds a link inside the folder that is written, but not the folder that was named
mkdir build elsewhere
ln -s ../elsewhere build/prod
take tests/fixtures/exports/alma.collected.json
callboard import alma.collected.json -o build/prod --confine-to build | head -1
#> IMPORTED, WITH GAPS  cluster ALMA: 3 nodes, 5 roles, 28 resources and 3 accounts
rm -r elsewhere/files && ln -s .. elsewhere/files
callboard import alma.collected.json -o build/prod --confine-to build | head -1
#> error: cannot write `build/prod/files/of-alma2.reg`: a link leads out of the folder of `--confine-to`

## A binary patch states the size of a file of 16 KiB in three bytes, as git expects
{
  printf "windows-server = '2019'\nnode = [{ name = 'N1' }, { name = 'N2' }]\n#%8070s\n" ''
  printf '[cluster]\nsame-subnet-threshold = 30\ncross-subnet-threshold = 20\n'
} | as_powershell_saves > estate.toml
wc -c < estate.toml
#> 16420
callboard validate estate.toml --only CLU012 --suggest | grep '^delta'
#> delta 81
#> delta 81

## A what-if that is saved under the name of a page is a page, unless a format is given
# Tier: thorough
callboard what-if shipped:k2d lose N2 -o answer.HTML; head -1 answer.HTML
#> YES, BUT  the cluster survives when N2 loses power only if nothing else fails
#> Wrote answer.HTML; open it in a browser.
#> <!doctype html>
callboard what-if shipped:k2d lose N2 -o answer.html --format brief; cut -d: -f1 answer.html | head -1
#> YES, BUT  the cluster survives when N2 loses power only if nothing else fails
#> Wrote answer.html.
#> warning: `answer.html` is not HTML; --help lists the formats of the command
#> yes-if
