# What callboard says about TOML that is wrong.

## The advice fits the mistake, and a line that only resembles a common one gets the parser's words
# Tier: thorough
advise() { printf '%s\n' "$1" > estate.toml; callboard validate estate.toml | without_next | grep -A1 SYN001; }
advise 'path = "S:\SSIS"'
#> Error    SYN001 estate.toml:1: in double quotes a backslash begins an escape
#> Try      put paths and accounts in single quotes: 'S:\SSIS'
advise 'name = "Harbor'
#> Error    SYN001 estate.toml:1: invalid basic string, expected `"`
#> Try      fix this first; callboard checks the rest once the file is valid TOML
advise 'path = "S:\\SSIS" "T:"'
#> Error    SYN001 estate.toml:1: unexpected key or value, expected newline, `#`
#> Try      fix this first; callboard checks the rest once the file is valid TOML
advise 'owner node = "N1"'
#> Error    SYN001 estate.toml:1: this key contains a space
#> Try      join its words with hyphens; if it is a name, put it in quotes
advise '"Physical Disk" = "10s" "20s"'
#> Error    SYN001 estate.toml:1: unexpected key or value, expected newline, `#`
#> Try      fix this first; callboard checks the rest once the file is valid TOML
advise 'name = ?'
#> Error    SYN001 estate.toml:1: string values must be quoted, expected literal string
#> Try      fix this first; callboard checks the rest once the file is valid TOML
advise 'dynamic quorum = true'
#> Error    SYN001 estate.toml:1: this key contains a space
#> Try      join its words with hyphens; if it is a name, put it in quotes
advise 'node id = 2'
#> Error    SYN001 estate.toml:1: this key contains a space
#> Try      join its words with hyphens; if it is a name, put it in quotes
advise 'name = N1 # the “old” one'
#> Error    SYN001 estate.toml:1: this value is not a number, so it needs quotes
#> Try      put it in quotes: `name = '...'`

## Lines that end with a carriage return alone are named as the cause
# Tier: thorough
printf "windows-server = '2019'\r[[node]]\rname = 'N1'\r" > estate.toml
callboard validate estate.toml | without_next | grep -A1 SYN001
#> Error    SYN001 estate.toml:1: lines end with a carriage return alone
#> Try      save the file with the line endings of Windows or Unix

## A mistake is found wherever it stands: in a key, in a text, or as a second key before a list or a table
# Tier: thorough
mistake() { printf "windows-server = '2019'\n$1\n" > estate.toml; callboard validate estate.toml | labelled Error; }
mistake 'na$me = "Harbor"'
#> Error    SYN001 estate.toml:2: invalid unquoted key, expected letters, numbers, `-`, `_`
mistake 'name = "Har\001bor"'
#> Error    SYN001 estate.toml:2: invalid basic string, expected non-double-quote visible characters, `\`
mistake 'node = []\nnode = []'
#> Error    SYN001 estate.toml:3: duplicate key
mistake 'cluster = {}\ncluster = {}'
#> Error    SYN001 estate.toml:3: duplicate key

## A key that comes twice is found in a table of many keys too
# Tier: thorough
for keys in 24 25 26; do
  { echo '[timings.online]'; seq -f 'Type%g = 1' $keys; echo 'Type1 = 2'; } > estate.toml
  callboard validate estate.toml | labelled Error
done
#> Error    SYN001 estate.toml:26: duplicate key
#> Error    SYN001 estate.toml:27: duplicate key
#> Error    SYN001 estate.toml:28: duplicate key

## Dotted keys mean what headers mean
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
cluster.same-subnet-delay = 1
node = [{ name = 'N1', capacity.cpu = 'many' }]
END
callboard validate estate.toml | labelled Error
#> Error    SYN003 estate.toml:2: `1` is outside the range of `same-subnet-delay`
#> Error    SYN003 estate.toml:3: expected a whole number from 0 to 4294967295, found the text "many"

## A table may get its header after a table in it, but only once
# Tier: thorough
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\n[timings.online]\n[timings]\n" > estate.toml
callboard validate estate.toml | head -1
#> FIX NEEDED  1 problem in estate.toml
echo '[timings]' >> estate.toml
callboard validate estate.toml | labelled Error
#> Error    SYN001 estate.toml:5: duplicate key

## A header may have 80 parts and no more
# Tier: thorough
for parts in 80 81; do
  echo "[$(seq -s . $parts)]" > estate.toml
  callboard validate estate.toml | grep -e SYN001 -e SYN002
done
#> Error    SYN002 estate.toml:1: unknown key `1`
#>            callboard explain SYN002
#> Error    SYN001 estate.toml:1: recursion limit
#>            callboard explain SYN001

## A number that is too large is reported once, also in a file with a date
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', node-id = 99999999999999999999 }, { name = 'N2', node-id = 1 }]
acknowledge = [{ rule = 'CLU007', reason = 'a lab', until = 2031-06-30 }]
END
callboard validate estate.toml | labelled Error
#> Error    SYN003 estate.toml:2: the number `99999999999999999999` is too large

## A value of the wrong kind gets advice only where there is some
cat > estate.toml <<'END'
windows-server = '2019'
group = 5
[node]
name = 'N1'
[cluster]
same-subnet-delay = 1.5
same-subnet-threshold = 1.5
[timings]
node-boot = 1.5
END
callboard validate estate.toml | labelled Error Fix Try
#> Error    SYN003 estate.toml:2: expected an array, found a whole number
#>          SYN003 estate.toml:3: expected an array, found a table: its header needs double brackets, `[[...]]`
#>          SYN003 estate.toml:6: expected a whole number (0 or more), or text, found the number `1.5`
#> Try      a fraction needs a unit and quotes, such as `"1.5s"` or `"1.5h"`
#> Error    SYN003 estate.toml:7: expected a whole number from 0 to 4294967295, found the number `1.5`
#> Try      write only digits, without a decimal point or a thousands separator
#> Error    SYN003 estate.toml:9: expected a duration, or one of { fixed = t }, { uniform = [low, high] }, { exponential = mean }, found the number `1.5`
#> Try      a fraction needs a unit and quotes, such as `"1.5s"` or `"1.5h"`

## The keys of something that is no table are not also reported as missing
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\nshare = ['//FS1/ssis']\nacknowledge = ['CLU009']\n" > estate.toml
callboard validate estate.toml | labelled Error
#> Error    SYN003 estate.toml:3: expected a table, found a string
#>          SYN003 estate.toml:4: expected a table, found a string

## A key with a refused value is not also missing, but another key that is missing still is
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [{ name = 'Disk', type = 5 }]
timings.online.'Physical Disk' = true
END
callboard validate estate.toml | labelled Error
#> Error    SYN005 estate.toml:4: the resource `Disk` has no `group`
#> Error    SYN003 estate.toml:4: expected a string, found the number `5`
#> Error    SYN003 estate.toml:5: expected a duration, or one of { fixed = t }, { uniform = [low, high] }, { exponential = mean }, found the boolean `true`

## A spread has one form, and a uniform one has two bounds
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
[timings.online]
'Physical Disk' = {}
'IP Address' = { fixed = '1s', exponential = '1s' }
'Network Name' = { uniform = ['1s'] }
END
callboard validate estate.toml | labelled Error
#> Error    SYN003 estate.toml:4: expected a duration, or one of { fixed = t }, { uniform = [low, high] }, { exponential = mean }, found 0 entries
#>          SYN003 estate.toml:5: expected a duration, or one of { fixed = t }, { uniform = [low, high] }, { exponential = mean }, found 2 entries
#>          SYN003 estate.toml:6: expected an array of two values, found 1 entry

## The bounds of a uniform spread may be equal, but not reversed
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
[[resource]]
name = 'Disk'
type = 'Physical Disk'
group = 'G'
online-time = { uniform = ['2s', '2s'] }
offline-time = { uniform = ['2s', '1s'] }
END
callboard validate estate.toml | labelled Error
#> Error    SYN003 estate.toml:9: this is not a valid timing

## A percentage above 100 is quoted as it is written
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\nrates = { coverage = '150%%', restart-success = '100%%' }\n" > estate.toml
callboard validate estate.toml | labelled Error
#> Error    SYN003 estate.toml:3: expected a number from 0 to 1, or a percentage such as "99.5%", found the text "150%"

## A word that is not in its list gets the list
# Tier: thorough
printf "windows-server = '2003'\nnode = [{ name = 'N1' }]\n" > estate.toml
callboard validate estate.toml | labelled Error Fix Try
#> Error    SYN003 estate.toml:1: `2003` is not a valid value for this key
#> Try      one of: 2008, 2008 R2, 2012, 2012 R2, 2016, 2019, 2022, 2025
#> Try      add a second node, or accept it in callboard-accepted.toml

## A merge conflict in the first line is TOML with a mistake, not XML
# Tier: thorough
printf '<<<<<<< HEAD\n' > estate.toml
callboard validate estate.toml | labelled Error Fix Try
#> Error    SYN001 estate.toml:1: this line marks a merge conflict
#> Try      keep one side, and delete the markers

## What the whole file lacks is reported at its start
echo "node = [{ name = 'N1' }]" > estate.toml
callboard validate estate.toml --show sources | grep -A4 '^error\['
#> error[SYN005]: the estate has no `windows-server`
#>  --> estate.toml:1:1
#>   |
#> 1 | node = [{ name = 'N1' }]
#>   | ^
