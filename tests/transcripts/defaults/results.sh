# `-o` loses no file, and no result shows a password.

## Only a result that can be made again is replaced without a copy
# Tier: thorough
for name in answer.txt answer.json answer.html; do
    for node in N1 N2; do callboard what-if shipped:replica-pair lose $node -o $name > /dev/null; done
done
for format in sarif junit; do
    for estate in contoso replica-pair; do callboard validate shipped:$estate --format $format -o findings.$format > /dev/null; done
done
ls
#> answer.html
#> answer.json
#> answer.txt
#> findings.junit
#> findings.sarif
for note in first second; do
    echo "$note note" >> answer.txt; callboard what-if shipped:replica-pair lose N1 -o answer.txt | grep Kept
done
tail -qn 1 answer.txt.old answer.txt.2.old
#> Kept the earlier answer.txt as answer.txt.old.
#> Kept the earlier answer.txt as answer.txt.2.old.
#> first note
#> second note

## An edited script and another plan are kept, and an equal file needs no copy
# Tier: thorough
for run in 1 2; do callboard import --weekly -o weekly.ps1 | grep -e Kept -e Wrote; done
#> Wrote weekly.ps1.
#> Wrote weekly.ps1.
echo '# Reviewed' >> weekly.ps1; callboard import --weekly -o weekly.ps1 | grep Kept
#> Kept the earlier weekly.ps1 as weekly.ps1.old.
for change in patch dr-test; do callboard plan shipped:replica-pair --change $change -o plan.json | grep Kept; done
callboard apply plan.json.old | labelled Change
#> Kept the earlier plan.json as plan.json.old.
#> Change   Rolling patch, one node at a time

## A binary file and a private list are replaced only with --force, and an estate never
printf 'TAPE\0\0\1\2' > Sales.bak; pair > pair.toml; callboard redact pair.toml -o copy > /dev/null
for name in Sales.bak copy.private.json; do callboard rules -o $name | grep -e ^error -e exit; done
#> error: cannot write `Sales.bak`: it is not a text file: name another file, or replace it with --force
#> [exit 2]
#> error: cannot write `copy.private.json`: it is the private list of `redact`: name another file, or replace it with --force
#> [exit 2]
echo notes > notes.txt
for name in Sales.bak notes.txt pair.toml; do callboard rules -o $name --force; done; ls | grep -c old
#> Wrote Sales.bak.
#> Wrote notes.txt.
#> error: cannot write `pair.toml`: it describes a cluster, and a result never replaces that: name another file
#> [exit 2]
#> 0

## A mistake on the line of a password does not print it
# Tier: thorough
loader 'command-line = "C:\Jobs\load.exe /password S3cret"' > estate.toml
callboard what-if estate.toml lose N1 | grep -m 1 command-line
#> 8 | command-line = ***********************************
for line in "comand-line = 'x S3cret'" "command-line = ['S3cret']" "command-line = x S3cret" "command-line = 'x 'S3cret''" \
    "command-line 'S3cret'" "startup-parameters = 'S3cret'"; do
    loader "$line" > estate.toml
    for format in text json sarif junit; do callboard validate estate.toml --format $format -v; done
    callboard validate estate.toml --show sources; callboard report estate.toml --format json
done | grep -c S3cret
#> 0

## Only the plan and the script have a password, and only their owner can read them
umask 022
loader "command-line = 'load.exe /password OldS3cret'" > now.toml; sed s/Old/New/ now.toml > desired.toml
touch plan.json; callboard plan now.toml desired.toml -o plan.json -v > answer.txt
callboard plan now.toml desired.toml --format json -o formatted.json > /dev/null
callboard plan now.toml desired.toml -o page.html > /dev/null
callboard apply plan.json --backend script > /dev/null
rm ./*.toml; grep -l S3cret ./* | xargs stat -c '%a %n'; stat -c '%a %n' checklist.md
#> 600 ./apply.ps1
#> 600 ./formatted.json
#> 600 ./plan.json
#> 644 checklist.md

## A file in the place of an export fails the check, whatever it holds
# Tier: thorough
mkdir -p week/alma week/other && cp "$PROJECT/tests/fixtures/exports/alma.collected.json" week/alma
check() { callboard validate week --only CLU041 | grep -o 'other/.*\|^\[exit.*' | cut -c 1-170; rm week/other/*; }
echo '<!DOCTYPE html><html>401 Unauthorized</html>' > week/other/export.json && check
echo 'version https://git-lfs.github.com/spec/v1' > week/other/export.json && check
echo '{"size": 0}' > week/other/callboard-N1-2026-06-01T120000.json && check
printf '{\n  "sche' > week/other/callboard-N1-2026-06-01T120000.json
callboard validate week --format sarif | grep -o '"executionSuccessful.*\|^\[exit.*'
#> other/export.json:1: this file cannot be read, so its facts are not checked: it is a web page
#> [exit 2]
#> other/export.json:1: this file cannot be read, so its facts are not checked: it is only a pointer of Git LFS
#> [exit 2]
#> other/callboard-N1-2026-06-01T120000.json:1: this file cannot be read, so its facts are not checked: it has the name of the collector's file, but nothing that the collect
#> [exit 2]
#> "executionSuccessful": false,
#> [exit 2]

## So does the error message of a server, but no other JSON file
# Tier: thorough
mkdir -p week/alma week/other && cp "$PROJECT/tests/fixtures/exports/alma.collected.json" week/alma
for text in '{"message": "401 Unauthorized"}' '{"title": "Not Found", "status": 404}' '404: Not Found' \
    '<?xml version="1.0"?><Error><Code>BlobNotFound</Code></Error>' '{"title": "Sales", "owner": "dba"}'; do
    echo "$text" > week/other/export.json
    callboard validate week --only CLU041 | grep -o 'it is only.*\|^\[exit.*' | paste -s -d ' ' | grep . || echo skipped
done
#> it is only an error message [exit 2]
#> it is only an error message [exit 2]
#> it is only an error message [exit 2]
#> it is only an error message [exit 2]
#> skipped
