# Shell functions that the cases of this folder share.

# The findings of `validate` with their fixes, without the summary. Lines of shipped files move, so they are left out.
findings() {
    case $* in *--only*) filter=without_problems ;; *) filter=cat ;; esac
    callboard validate "$@" | without_next | $filter | sed -e '1{/^NO ERRORS  [^,]*$/{s/  .*//;b};/^[0-9A-Z ]*  /d}' \
        -e '/^\[exit 1\]/d; s/\(shipped:[^: ]*\):[0-9]*/\1/'
}

# Writes s.toml, a scenario about an estate. Its lines, from line 3 on, are the further arguments, or else standard input.
scenario() {
    printf "title = 'A test'\nestate = '%s'\n" "$1" > s.toml && shift
    if [ $# = 0 ]; then cat; else printf '%s\n' "$@"; fi >> s.toml
}

# What some rules find in such a scenario: `check RULES ESTATE [LINE...]`.
check() { rules=$1 && shift && scenario "$@" && findings s.toml --only "$rules"; }

# No filter hides a problem of the cluster, but these cases are about rules. A problem that cites a finding stands for it.
without_problems() {
    awk 'problem && /^ +see [^ ]+:[0-9]+$/ { print problem; hide = 0 } { problem = "" }
        /^Problem/ { hide = !/\([A-Z]+[0-9]+ [^ ]+\)$/; if (hide) problem = $0 }
        /^(Error|Warning|Note|Unknown|Accepted|Next|Only|$)/ { hide = 0 } !hide && !/^Only files/'
}

# The notes of some rules in s.toml with their fixes. Beside a warning or an error, the answer only counts them.
notes() { callboard validate s.toml --only "$1" --show sources | sed -n '/^info\[/,/^$/{/^info/p; /--> s.toml/p; /= help/p;}'; }

# The other places that the findings of some rules in s.toml point to.
labels() { callboard validate s.toml --only "$1" -v | sed -n 's/^ *| *[-^][-^]* //p'; }

# The lines that `validate --suggest` would change.
suggested() { callboard validate --suggest "$@" | grep '^[-+]' | grep -v '^---'; }

# A line `script = [...]` with one step a minute, each given as its keys without `at`.
steps() {
    minute=0
    echo 'script = ['
    for step; do printf "{ at = '%smin', %s },\n" $minute "$step" && minute=$((minute + 1)); done
    echo ']'
}

SSIS_KEY='SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS'
ENTRY="$SSIS_KEY\\ServiceConfigFile"

# Writes a registry export: `registry FILE KEY LINE [KEY LINE]...`.
registry() {
    file=$1 && shift
    { echo 'Windows Registry Editor Version 5.00' && printf '[HKEY_LOCAL_MACHINE\\%s]\n%s\n' "$@"; } > "$file"
}

# Writes an export whose configuration entry is a path: `entry FILE PATH [KEY]`.
entry() { registry "$1" "${3:-$ENTRY}" "@=\"$(printf %s "$2" | sed 's/[\\"]/\\&/g')\""; }

# Writes a configuration file of SSIS with one folder a line: `configuration FILE server=NAME store=PATH ...`.
configuration() {
    file=$1 && shift
    {
        echo '<DtsServiceConfiguration xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">'
        echo '<StopExecutingPackagesOnShutdown>true</StopExecutingPackagesOnShutdown><TopLevelFolders>'
        number=0
        for folder; do
            case $folder in server=*) set -- SqlServer ServerName ;; *) set -- FileSystem StorePath ;; esac
            number=$((number + 1))
            printf '<Folder xsi:type="%sFolder"><Name>F%s</Name><%s>%s</%s></Folder>\n' "$1" $number "$2" "${folder#*=}" "$2"
        done
        echo '</TopLevelFolders></DtsServiceConfiguration>'
    } > "$file"
}

# Lines of a scenario about shipped:k2: its nodes have the exports n1.reg and n2.reg; its shared configuration file is c.xml.
OWN_EXPORTS="change.node = [{ name = 'N1', registry = 'n1.reg' }, { name = 'N2', registry = 'n2.reg' }]"
OWN_FILE="{ name = 'Disk S', file = [{ path = 'S:\\SSIS\\MsDtsSrvr.ini.xml', from = 'c.xml' }] }"
