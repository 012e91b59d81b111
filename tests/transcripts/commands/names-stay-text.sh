# Names from files reach terminals, logs and scripts as text (docs/files.md, "Text from files stays text").

## Commands to build servers are escaped, and what only resembles them is not
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
'##vso[task]' = 1
'##[error]' = 1
'## 1[a]' = 1
'a ::error' = 1
'std::string' = 1
"end\uFFFF" = 1
END
callboard validate estate.toml --only SYN002 | grep -o 'unknown key.*'
#> unknown key `\u{23}#vso[task]`
#> unknown key `\u{23}#[error]`
#> unknown key `## 1[a]`
#> unknown key `a \u{3a}:error`
#> unknown key `std::string`
#> unknown key `end\u{ffff}`

## JSON escapes them too, so that a program reads the original
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
'##[error]' = 1
"del\u007F" = 1
END
callboard validate estate.toml --only SYN002 --format json | grep '"message"'
#>       "message": "unknown key `\u0023#[error]`",
#>       "message": "unknown key `del\u007f`",

## The format `lines` quotes and escapes a name that is not plain
# Tier: thorough
for name in 'A\u200BB' '##[error]' 'A\u00A0B'; do
  printf 'windows-server = "2019"\nnode = [{ name = "N1" }]\ngroup = [{ name = "%s" }]\n' "$name" > estate.toml
  printf 'resource = [{ name = "Data", type = "Physical Disk", group = "%s" }]\n' "$name" >> estate.toml
  callboard what-if estate.toml offline Data --format lines | grep '^t=' | tail -1
done
#> t=1000 group="A\u{200b}B" node=N1 action=offline rule=wsfc:W-GRP-01
#> t=1000 group="\u{23}#[error]" node=N1 action=offline rule=wsfc:W-GRP-01
#> t=1000 group="A\u{a0}B" node=N1 action=offline rule=wsfc:W-GRP-01

## A change script is pure ASCII, and no name ends a string or a comment in it
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = "Zoë's #> ::error", failover-threshold = 1 }]
END
sed 's/threshold = 1/threshold = 2/' now.toml > desired.toml
callboard plan now.toml desired.toml -o plan.json > /dev/null
callboard apply plan.json --backend script > /dev/null
grep Zo apply.ps1 | sed -n '1p;$p'
#> Set FailoverThreshold of Zo\u00EB's \u0023> \u003A:error to 2
#>                 Undo = { Find-Role -Name (Text 'Zo\u00EB''s #> \u003A:error') | Set-Property -Name 'FailoverThreshold' -Value 1 }

## An argument with a control character is escaped in a usage error
callboard rules --format "$(printf 'a\342\200\256b')" | head -1
#> error: invalid value 'a\u{202e}b' for '--format <FORMAT>'
