# What the cases of this folder share.

hide_written_files

# Imports into a fresh folder. Prints what each file was read as, the findings and what was not understood.
notes_of() {
    rm -rf imported
    callboard import "$@" --show files,findings,not-understood |
        sed -n '/^\(error\|note\): /,$ { p; d; }; /^files$/,$ { /^files$/d; /./p; }'
}

# The imported estate, each table on one line, without what is unknown.
tables() {
    sed -z 's/^#[^\n]*//; s/\nunknown = [^\n]*//g; s/\n\([a-z]\)/  \1/g' imported/estate.toml | grep ' = '
}

# Both.
import() { notes_of "$@" && tables; }

# What the estate does not know at all.
unknown() { sed '/^unknown/q' imported/estate.toml | tail -1; }

# `repeat 3 x` is `xxx`.
repeat() { printf "%$1s" '' | sed "s/ /$2/g"; }

# Makes lines of cluster.log from lines such as `09:15:02.955 [RCM] ...`.
log() { sed 's|^\([^ ]*\) |00000e1c.00001a40::2026/03/14-\1 INFO  |'; }

# CSV of disks in the role Sales, and of two nodes that it could move between.
disks() { echo Name,State,OwnerGroup,ResourceType && printf '%s,Online,Sales,Physical Disk\n' "$@"; }
nodes() { printf '%s\n' Name,State,Id,BuildNumber N1,Up,1,17763 N2,Up,2,17763; }

# Security descriptors as bytes in decimal ([MS-DTYP] 2.4.2.2, 2.4.4.2, 2.4.5 and 2.4.6).

EVERYONE='1 1 0 0 0 0 0 1  0 0 0 0'
AUTHENTICATED_USERS='1 1 0 0 0 0 0 5  11 0 0 0'
ADMINISTRATORS='1 2 0 0 0 0 0 5  32 0 0 0  32 2 0 0'
DCOM_USERS='1 2 0 0 0 0 0 5  32 0 0 0  50 2 0 0'
# S-1-5-21-1-2-3-1105
OPERATORS='1 5 0 0 0 0 0 5  21 0 0 0  1 0 0 0  2 0 0 0  3 0 0 0  81 4 0 0'

# `allow MASK SID` and `deny MASK SID` are entries of a descriptor.
allow() { entry 0 "$@"; }
deny() { entry 1 "$@"; }
entry() {
    header="$1 0 $(($# + 6)) 0  $2 0 0 0"
    shift 2
    echo "$header  $*"
}

descriptor() {
    count=$#
    set -- $*
    echo "1 0 4 128  0 0 0 0  0 0 0 0  0 0 0 0  20 0 0 0  2 0 $(($# + 8)) 0  $count 0 0 0  $*"
}

# Bytes as collect.ps1 writes them into a text of JSON.
lines() { echo "$*" | sed 's/ /\\n/g'; }

# `application LAUNCH [ACCESS]` is a row of the part `ssis_dcom`.
application() { printf '{"LaunchPermission": "%s", "AccessPermission": "%s"}' "$(lines $1)" "$(lines $2)"; }

# Imports a node with these rows.
dcom() {
    printf '{"schema": "collected/1", "computer": [{"Name": "N1"}], "nodes": [{"Name": "N1"}],\n "ssis_dcom": [%s]}' "$1" > N1.json
    import N1.json
}
