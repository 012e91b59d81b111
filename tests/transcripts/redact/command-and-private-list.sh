# What `redact` takes, where it writes, and how its private list translates an answer back.

## The copy and the list need places on disk
callboard redact shipped:bare -o -
#> error: cannot write `-`: the copy needs a folder of its own: name a new one with -o
#> [exit 2]
callboard redact shipped:bare -o shipped:copy
#> error: cannot write `shipped:copy`: files that ship with callboard are never changed; name a file of your own
#> [exit 2]
callboard redact shipped:bare --private-list shipped:list
#> error: cannot write `shipped:list`: files that ship with callboard are never changed; name a file of your own
#> [exit 2]
ls
#>

## Only an estate is redacted: neither a scenario nor the settings of another program
# Tier: thorough
printf "title = 'A test'\nestate = 'shipped:bare'\n[cluster]\nname = 'HARBOR'\n" > scenario.toml
printf "[package]\nname = 'harbor'\n" > settings.toml
callboard redact scenario.toml | grep -e ^error -e exit
#> error[SYN005]: `scenario.toml` is a scenario, not an estate
#> error: fix the errors in `scenario.toml` first
#> [exit 2]
callboard redact settings.toml | grep -e ^error -e exit
#> error[SYN002]: unknown key `package`
#> error: fix the errors in `settings.toml` first
#> [exit 2]
ls
#> scenario.toml
#> settings.toml

## An estate can come from standard input
# Tier: thorough
printf "windows-server = '2019'\nnode = [{ name = 'ALDER' }]\n" | callboard redact - | grep finding; cat redacted/estate.toml
#> Note     it has the same 1 finding as the original
#> windows-server = "2019"
#> node = [{ name = "node-1" }]

## The names of files come back too
# Tier: thorough
cat > harbor.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER', registry = 'exports/alder.reg' }]
END
callboard redact harbor.toml > log
echo 'estate.toml:2 names file-1.reg for node-1' | callboard redact --restore redacted.private.json -
#> harbor.toml:2 names exports/alder.reg for ALDER

## Only whole words are translated back, in any letter case
cat > list.json <<'END'
{ "schema": "private-list/1", "replacements": [
  { "stand_in": "node-1", "original": "ALDER" },
  { "stand_in": "198.18.0.1", "original": "10.1.2.7" },
  { "stand_in": "S-1-5-21-0-0-0-1", "original": "S-1-5-21-7-8-9-512" },
  { "stand_in": "0", "original": "zero" }
] }
END
cat > answer.txt <<'END'
NODE-1, node-12, subnode-1, node-1a
198.18.0.1 and S-1-5-21-0-0-0-1
"Down:\nnode-1"
END
callboard redact --restore list.json answer.txt
#> ALDER, node-12, subnode-1, node-1a
#> 10.1.2.7 and S-1-5-21-7-8-9-512
#> "Down:\nALDER"

## An entry of an edited list is ignored if its stand-in is empty, and used if it is a single letter
# Tier: thorough
cat > list.json <<'END'
{ "schema": "private-list/1", "replacements": [
  { "stand_in": "", "original": "BIRCH" },
  { "stand_in": "X", "original": "ALDER" },
  { "stand_in": "(a)", "original": "East" },
  { "stand_in": "(b)", "original": "West" }
] }
END
echo 'X is down - (a)(b)' | callboard redact --restore list.json -
#> ALDER is down - EastWest

## A rule whose findings differ in the copy is named once, although a warning and an error of it are gone
cat > estate.toml <<END
name = '$(printf '%9000s' | tr ' ' x)'
windows-server = '2019'
node = [{ name = "AL\\u200bDER" }]
END
callboard redact estate.toml | grep SYN
#> Note     its findings differ from the original's in SYN003; validate both to compare them
