# How JSON is read, and how texts from it are written as TOML.

## JSON that is damaged is refused with its cause
# Tier: thorough
read_json() { printf '%s' "$1" > cases.json; callboard hop verify cases.json | grep -m1 error; }
read_json '{"a": 1 "b": 2}'
#> error: cases.json:1:9: expected `,` and a key, or `}`
read_json '{"a": 1, "a": 2}'
#> error: cases.json:1:10: duplicate key `a`
read_json '{"path": "S:\\", "b" 2}'
#> error: cases.json:1:22: expected `:` after the key

## JSON may be nested 64 levels deep and no more
nested() {
  printf '{"a":%s1%s}' "$(printf "%$1s" | sed "s/ /$2/g")" "$(printf "%$1s" | sed "s/ /$3/g")" > cases.json
  callboard hop verify cases.json | grep 'nested too deeply' || echo 'not too deep'
}
nested 63 '[' ']'; nested 64 '[' ']'
#> not too deep
#> error: cases.json:1:70: nested too deeply
nested 63 '{"a":' '}'; nested 64 '{"a":' '}'
#> not too deep
#> error: cases.json:1:326: nested too deeply

## An imported name is written in the quotes that TOML needs for it
# Tier: thorough
cat > groups.json <<'END'
[{"Name": "Plain", "OwnerNode": "N1", "State": "Online", "GroupType": "Unknown"},
 {"Name": "The \"old\" one", "OwnerNode": "N1", "State": "Online", "GroupType": "Unknown"},
 {"Name": "East\\West", "OwnerNode": "N1", "State": "Online", "GroupType": "Unknown"},
 {"Name": "Ines' East\\West", "OwnerNode": "N1", "State": "Online", "GroupType": "Unknown"},
 {"Name": "Two\nlines", "OwnerNode": "N1", "State": "Online", "GroupType": "Unknown"},
 {"Name": "Two\nlines\\West", "OwnerNode": "N1", "State": "Online", "GroupType": "Unknown"}]
END
callboard import groups.json --windows-server 2019 > log; grep -A1 '^..group' imported/estate.toml | grep name
#> name = 'East\West'
#> name = "Ines' East\\West"
#> name = "Plain"
#> name = "The \"old\" one"
#> name = "Two\nlines"
#> name = "Two\nlines\\West"
