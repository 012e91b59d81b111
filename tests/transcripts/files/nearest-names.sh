# Which name is suggested for one that nothing has.

## A name is near if at most one letter in three is added, missing, wrong or swapped with its neighbor
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'HARBOR' }, { name = 'N1' }]
[[group]]
name = 'G'
preferred-owners = ['N2', 'HARBR', 'AHRBRO', 'AHBROR', 'SHABBOR', 'X1X', 'ASHARBR', 'HABRXO', 'HRXAOR']
END
callboard validate estate.toml --format github | sed -n 's/.*no node is named \(.*\)%0Ahelp/\1/p'
#> `N2`: did you mean `N1`?
#> `HARBR`: did you mean `HARBOR`?
#> `AHRBRO`: did you mean `HARBOR`?
#> `AHBROR`: did you mean `HARBOR`?
#> `SHABBOR`: did you mean `HARBOR`?
#> `X1X`: known: HARBOR, N1
#> `ASHARBR`: known: HARBOR, N1
#> `HABRXO`: known: HARBOR, N1
#> `HRXAOR`: known: HARBOR, N1

## Four letters or more find the first name that contains them
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'EAST-DOCK-01' }, { name = 'WEST-DOCK-01' }]
group = [{ name = 'G', owner-node = 'dock' }, { name = 'H', owner-node = 'doc' }]
END
callboard validate estate.toml | grep -e 'is named' -e 'did you' -e known:
#> Error    SYN006 estate.toml:3: no node is named `dock`
#> Try      did you mean `EAST-DOCK-01`?
#> Error    SYN006 estate.toml:3: no node is named `doc`
#> Try      known: EAST-DOCK-01, WEST-DOCK-01

## Letters count, not bytes
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ГАВАНЬ' }]
group = [{ name = 'G', owner-node = 'гаван1' }]
END
callboard validate estate.toml | without_next | grep -A1 SYN006
#> Error    SYN006 estate.toml:3: no node is named `гаван1`
#> Try      did you mean `ГАВАНЬ`?

## Names of more than 128 letters are not compared
# Tier: thorough
for length in 128 129; do
  name=$(printf "%$((length - 1))s" | tr ' ' x)
  cat > estate.toml <<END
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = '${name}a' }]
resource = [{ name = 'Disk', type = 'Physical Disk', group = '${name}b' }]
END
  callboard validate estate.toml | without_next | grep -A1 SYN006 | tail -1 | tr -s x
done
#> Try      did you mean `xa`?
#> Try      known: xa

## Of many names the first 64 are listed, and the others counted
# Tier: thorough
for roles in 64 65 70; do
  { echo "windows-server = '2019'"
    echo "node = [{ name = 'N1' }]"
    echo "resource = [{ name = 'Disk', type = 'Physical Disk', group = 'Billing' }]"
    seq -f "[[group]]|name = 'G%02g'" $roles | tr '|' '\n'
  } > estate.toml
  callboard validate estate.toml | grep -o 'G63, .*'
done
#> G63, G64
#> G63, G64 and 1 more
#> G63, G64 and 6 more

## A name that would take a list beyond 1,500 bytes is left out, and so is every later one
# Tier: thorough
for length in 1498 1499; do
  cat > estate.toml <<END
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'A1' }, { name = '$(printf "%${length}s" | tr ' ' B)' }, { name = 'C1' }]
resource = [{ name = 'Disk', type = 'Physical Disk', group = 'Wages' }]
END
  callboard validate estate.toml | grep known: | tr -s B
done
#> Try      known: A1, B…
#> Try      known: A1 and 2 more

## A name of more than 512 bytes is not searched for a part
# Tier: thorough
for length in 508 509; do
  cat > estate.toml <<END
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Dock$(printf "%${length}s" | tr ' ' z)' }]
resource = [{ name = 'Disk', type = 'Physical Disk', group = 'Dock' }]
END
  callboard validate estate.toml | without_next | grep -A1 SYN006 | tail -1 | tr -s z
done
#> Try      did you mean `Dockz`?
#> Try      known: Dockz
