# What happens at the limits of what is read and reported.

## Of one mistake in one file 200 are shown, and the others counted
# Tier: thorough
{ echo "windows-server = '2019'"; echo "node = [{ name = 'N1' }]"; seq -f 'key%g = 1' 203; } > estate.toml
callboard validate estate.toml --format github | grep '^::error' | tail -2 | sed 's/%0A.*//'
#> ::error file=estate.toml,line=202,col=1,title=SYN002 unknown-key::unknown key `key200`
#> ::error file=estate.toml,line=203,col=1,title=SYN002 unknown-key::3 more findings of this rule in this file are not listed

## A text may have 8192 bytes, and a longer one is cut there
# Tier: thorough
long=$(printf '%8192s' | tr ' ' x)
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\ngroup = [{ name = '$long' }]\n" > estate.toml
callboard validate estate.toml | head -1
#> FIX NEEDED  1 problem in estate.toml
echo "resource = [{ name = 'Disk', type = 'Physical Disk', group = '${long}y' }]" >> estate.toml
callboard validate estate.toml | labelled Error
#> Error    SYN003 estate.toml:4: this text has 8193 bytes; the limit is 8192

## A long message is cut between two characters
# "no node is named `" takes 18 of the 1000 bytes.
ending() {
  printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\ngroup = [{ name = 'G', owner-node = '%s' }]\n" \
    "$(printf '%979s' | tr ' ' x)$1" > estate.toml
  callboard validate estate.toml --format csv | grep -o 'no node is named [^ ]*' | tr -s x
}
ending ab; ending abc; ending abé
#> no node is named `xab`
#> no node is named `xabc…
#> no node is named `xab…

## An estate of more than 60,000 tables is neither checked nor redacted
# Tier: thorough
{ echo "windows-server = '2019'"; echo 'node = ['; yes '{},' | head -60000; echo ']'; } > estate.toml
callboard redact estate.toml | grep -e error -e help -e exit
#> error[SYN008]: the estate exceeds the limit of 60000 entries
#>       = help: describe one cluster per estate
#> error: fix the errors in `estate.toml` first
#> [exit 2]

## A long file is read to its end, although parts of it look damaged by themselves
# Tier: thorough
# The dotted key calls for the parser that counts errors piece by piece. Pieces begin within the list and within an `é`.
{ echo "windows-server = '2019'"; echo "cluster.name = 'C'"
  echo 'node = ['; yes '# éééééééééééééééééééééééééééééé' | head -600; yes '1,' | head -25000; echo ']'
  echo 'last = 1'
} > estate.toml
callboard validate estate.toml --only SYN002 | without_next | grep SYN002
#>          SYN002 estate.toml:25605: unknown key `last`

## A file of exactly 32 MiB is read, and a larger one is refused unread
# Tier: thorough
# Zeros follow the comment, so a file that is read turns out to be no text.
yes '#' | head -600 > estate.toml
for size in 33554432 33554433; do truncate -s $size estate.toml; callboard validate estate.toml | grep -m1 estate; done
#> error: cannot read `estate.toml`: it is not text at byte 1200: a NUL byte: this is not a text file, or UTF-16 was appended to it, as `>>` of Windows PowerShell does; save it as UTF-8, or export it again
#> error: cannot read `estate.toml`: it is larger than 32 MiB, the limit for TOML

## The files of one estate may together be four times as large as one
# Tier: thorough
yes '#' | head -600 > 1.reg; truncate -s 32M 1.reg
for node in 2 3 4; do ln 1.reg $node.reg; done
{ echo "windows-server = '2019'"; for node in 1 2 3 4; do printf "[[node]]\nname = 'N$node'\nregistry = '$node.reg'\n"; done; } > estate.toml
callboard validate estate.toml | without_next | grep -A1 SYN008
#> Error    SYN008 estate.toml:13: with `4.reg`, the files total more than four times the size limit for one file
#> Try      describe one cluster per estate
