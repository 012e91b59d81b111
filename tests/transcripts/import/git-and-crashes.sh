# An import folder after git has converted its line ends, and after an import was killed.

## Other line ends are no edit
# Tier: thorough
ssis() { collected N1 "$1" "\"Exists\": \"True\", \"Content\": \"<$2>\\n</$2>\\n\"" S > n1.json; callboard import n1.json -o prod | labelled Warning Exit; }
ssis 2026-03-01 march
sed -i 's/$/\r/' prod/estate.toml prod/last-import.state prod/files/*
ssis 2026-04-01 april
cat prod/files/*
#> <april>
#> </april>

## A file that stays against the export is an import warning, until it agrees or is accepted for this export
# Tier: thorough
ssis() { collected N1 "$1" "\"Exists\": \"True\", \"Content\": \"<$2/>\"" S > n1.json; callboard import n1.json -o prod > log; grep '^text' prod/estate.toml || echo none; }
ssis 2026-03-01 march
#> none
echo '<mine/>' > prod/files/of-disk.ini.xml
ssis 2026-04-01 april
#> text = "`files/of-disk.ini.xml` was changed by hand and stays, but the export differs (checksum 50cf428c); to use the export, delete the file and import again"
sed -i '/^\[\[import-warning/,$d' prod/estate.toml
ssis 2026-04-02 april
#> none
ssis 2026-05-01 may
#> text = "`files/of-disk.ini.xml` was changed by hand and stays, but the export differs (checksum e1896d6e); to use the export, delete the file and import again"
rm prod/files/of-disk.ini.xml
ssis 2026-05-01 may
#> none

## An edited value leaves the verdict open once the export changes beneath it
# Tier: thorough
printf 'Name,State,Id,BuildNumber\nN1,Up,1,17763\n' > nodes.csv; callboard import nodes.csv -o prod > log
warnings() { grep -E '^(text|could-decide) ' prod/estate.toml || echo none; }
delay() { printf 'Name,SameSubnetDelay\nC1,%s\n' "$1" > cluster.csv; callboard import cluster.csv -o prod > log; warnings; }
delay 1200
#> none
sed -i 's/= 1200/= 1500/' prod/estate.toml
delay 1200
#> could-decide = false
#> text = "in estate.toml, `same-subnet-delay` of [cluster] stays 1500, but the export has 1200"
delay 2000
#> text = "in estate.toml, `same-subnet-delay` of [cluster] stays 1500, but the export has 2000"
delay 2000
#> text = "in estate.toml, `same-subnet-delay` of [cluster] stays 1500, but the export has 2000"
delay 1500
#> none

## The next import finishes one that was killed between two files, and keeps a later edit
# Tier: thorough
week() { printf 'Name,SameSubnetDelay\nC1,%s\n' "$1" > cluster.csv; }
nodes() { printf 'Name,State,Id,BuildNumber\nN1,Up,1,17763\n' > nodes.csv; }
entry() { printf '{"name": "%s", "old": "%s", "new": "%s"}' "$1" "$(tr -d '\r' < "prod/$1" | sha256sum | cut -c 1-64 | tr a-f A-F | basenc -d --base16 | base64)" "$(base64 -w 0 "whole/$1")"; }
killed() {
    rm -rf prod whole
    nodes; week 1100; callboard import nodes.csv cluster.csv -o prod > log
    cp -R prod whole; week 1200; callboard import cluster.csv -o whole > log
    echo "[$(entry estate.toml), $(entry last-import.state)]" > prod/unfinished-import.state
}
go_on() { week 1300; callboard import cluster.csv -o prod | grep -E '^(note|Warning|\[exit)'; grep -E '^(same-subnet-delay|# mine)' prod/estate.toml; ls -A prod; }
killed; go_on
#> note: an earlier import was interrupted, and had changed nothing
#> same-subnet-delay = 1300
#> estate.toml
#> last-import.state
killed; cp whole/estate.toml prod
callboard report prod | grep -o 'an import into.*'
#> an import into prod was interrupted, so its files may not fit together; run it again
go_on
#> note: an earlier import was interrupted, and is now finished
#> same-subnet-delay = 1300
#> estate.toml
#> last-import.state
killed; cp prod/estate.toml prod/.estate.toml.Ab3dEf7h.callboard-old; cp whole/estate.toml prod; echo '# mine' >> prod/estate.toml; go_on
#> note: an earlier import was interrupted, and is now finished
#> same-subnet-delay = 1300
#> # mine
#> estate.toml
#> last-import.state
