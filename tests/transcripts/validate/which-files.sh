# Which files count as estates, scenarios and configuration files: in a folder, and as the place of `--output`.

## In a folder, a damaged file is reported if it could be ours, and other programs' files are skipped
mkdir d
printf '[package\n' > d/damaged.toml
printf '[package]\nname = "shop"\n' > d/Cargo.toml
printf '\377\376<' > d/MsDtsSrvr.ini.xml
printf '\377\376<' > d/pom.xml
callboard validate d | grep -vE '^(Fix|Try)'
#> 2 ERRORS  in 2 files
#>
#> Error    SYN001 d/damaged.toml:1: unclosed table, expected `]`
#> Error    SYN004 d/MsDtsSrvr.ini.xml: `d/MsDtsSrvr.ini.xml` is not text at byte 2: the UTF-16 text is cut in the middle of a character
#> Note     skipped 2 files of other programs, such as `d/Cargo.toml`
#>
#> Next     read more about the first finding:
#>            callboard explain SYN001
#> Only files were checked, not your cluster. More: -v
#> [exit 2]

## A scenario that is not valid TOML fails its suite instead of being skipped
mkdir d
printf "title = 'Cut off\n" > d/a.toml
callboard run d | head -4
#> FAIL  1 scenario: 0 passed, 0 failed, 1 not simulated
#>
#> RESULT  SCENARIO
#> error   d/a.toml:1: invalid literal string, expected `'` (SYN001)

## A result replaces an earlier result or other text, but no estate or scenario, whatever its name
# Tier: thorough
write_over() { printf '%s\n' "$2" > "$1" && callboard rules --output "$1" | grep . || echo "$1 is replaced"; }
write_over result.json '{ "estate": "e.toml" }'
#> Kept the earlier result.json as result.json.old.
#> Wrote result.json.
write_over settings.txt "color = 'red'"
#> Kept the earlier settings.txt as settings.txt.old.
#> Wrote settings.txt.
write_over notes.txt "node = 'N1'
was lost at noon"
#> Kept the earlier notes.txt as notes.txt.old.
#> Wrote notes.txt.
write_over scenario.bak "estate = 'e.toml'"
#> error: cannot write `scenario.bak`: it describes a cluster, and a result never replaces that: name another file
#> [exit 2]
write_over damaged.toml "[node"
#> error: cannot write `damaged.toml`: it describes a cluster, and a result never replaces that: name another file
#> [exit 2]

## Several exports of one cluster are checked together, under the name of the first
export_of() {
    printf '%s\n' Name,Id,State,BuildNumber "$1,1,Up,17763" "$2,2,Up,17763" '' \
        Name,State,OwnerGroup,OwnerNode,ResourceType "$3,Online,$3 Role,$1,Generic Application"
}
mkdir x
export_of N1 N2 A > x/a.csv
export_of M1 M2 B > x/b.csv
export_of N1 N2 C > x/c.csv
export_of N1 N2 D > x/d.csv
callboard validate x | grep -o '`[B-D]`\( (x/[a-d].csv\)\?'
#> `C`
#> `D`
#> `B` (x/b.csv
