# shellcheck shell=bash
# Shared by the scripts of this folder, which run from the top of the repository.
# With CALLBOARD_NO_SKIPS=1, a check that cannot run is a failure.

CALLBOARD_EXTRAS=${CALLBOARD_EXTRAS:-$(sed -n 's/^CALLBOARD_EXTRAS = "\(.*\)"$/\1/p' .cargo/config.toml)}
export CALLBOARD_EXTRAS

here() { command -v "$1" >/dev/null; }

# Begins the list to which this script, the scripts that it calls and the tests add what they skip. From here on, a test
# fails without its tool, unless `unavailable` has named that tool.
begin_skips() {
    mkdir -p target
    export CALLBOARD_SKIPS=$PWD/target/skipped-${0##*/}.txt CALLBOARD_UNAVAILABLE=''
    : >"$CALLBOARD_SKIPS"
}

skip() {
    if [ "${CALLBOARD_NO_SKIPS:-}" = 1 ]; then
        echo "error: CALLBOARD_NO_SKIPS forbids skipping $*" >&2
        exit 1
    fi
    echo "skipped: $*" | tee -a "${CALLBOARD_SKIPS:-/dev/null}"
}

# unavailable TOOL WHAT: lets the tests be ignored that need a tool of tests/src/tools.rs, which this machine cannot get.
unavailable() {
    skip "$2"
    CALLBOARD_UNAVAILABLE+=" $1"
}

skip_script() {
    skip ".ci/${0##*/}: $*"
    exit 0
}

list_skips() {
    if [ -s "$CALLBOARD_SKIPS" ]; then
        echo "These checks did not run:"
        sort -u "$CALLBOARD_SKIPS"
    else
        echo "No check was skipped."
    fi
}

# A failure is only a note, because the check that needs the packages skips or fails by itself.
apt_install() {
    dpkg -s "$@" >/dev/null 2>&1 ||
        { apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y "$@"; } </dev/null >/dev/null 2>&1 ||
        echo "note: could not install $*, which needs root on Debian 12"
}

can_apt_install() { [ "$(id -u)" = 0 ] && here apt-get; }

has_pester() { here pwsh && pwsh -NoProfile -Command 'Import-Module Pester -MinimumVersion 5.0 -ErrorAction Stop' >/dev/null 2>&1; }

# The packed PowerShell compiles itself at each start; Microsoft's usual build, which conda-forge has, does not. What is
# left to compile runs too briefly to repay optimization. A short script then takes half the CPU time.
install_precompiled_powershell() {
    local folder=$PWD/target/tools/powershell
    here micromamba || return 0
    [ -x "$folder/bin/pwsh" ] || micromamba create --yes --prefix "$folder" --channel conda-forge powershell=7.6 >/dev/null || return 0
    [ ! -d target/tmp/pwsh/modules/Pester ] || cp -R target/tmp/pwsh/modules/Pester "$folder/powershell/Modules"
    PATH=$folder/bin:$PATH
    export DOTNET_JITMinOpts=1 DOTNET_TieredCompilation=0
    export DOTNET_EnableDiagnostics=0 POWERSHELL_TELEMETRY_OPTOUT=1 POWERSHELL_UPDATECHECK=Off
}

# Puts PowerShell on the PATH if it can be had.
find_powershell() {
    local packed=$CALLBOARD_EXTRAS/pwsh/pwsh-linux-x64.tar.xz
    # As in tests/src/powershell.rs, which says why.
    export DOTNET_EnableWriteXorExecute=0 DOTNET_TieredPGO=0 DOTNET_TC_CallCountThreshold=3000

    if ! has_pester && [ -e "$packed" ]; then
        apt_install xz-utils libicu72 libssl3 libgssapi-krb5-2 libstdc++6 zlib1g
        PATH=$PWD/target/tmp/pwsh:$PATH
        has_pester || { mkdir -p target/tmp && tar -C target/tmp -xJf "$packed"; }
        install_precompiled_powershell
    fi
    here pwsh || install_precompiled_powershell
    if here pwsh; then
        has_pester || [ -e "$packed" ] || unavailable pester "the checks that need Pester 5"
    elif here micromamba || [ -e "$packed" ]; then
        echo "error: the installation of PowerShell failed" >&2
        exit 1
    else
        unavailable powershell "the checks that need PowerShell 7. Install it (https://aka.ms/install-powershell), or micromamba, which fetches it"
    fi
}

find_python() {
    here python3 || apt_install python3
    here python3 || can_apt_install || unavailable python "the checks that need Python"
}

find_browser() {
    if here npm; then
        npm ci --prefix tests/browser --ignore-scripts --no-audit --no-fund
        node tests/browser/find-chromium.js || apt_install chromium fonts-liberation
        node tests/browser/find-chromium.js >/dev/null || can_apt_install || unavailable browser "the checks that need Chromium"
    else
        unavailable browser "the scripts of the pages, which need Node.js 26"
    fi
}

find_samples() {
    [ -d "$CALLBOARD_EXTRAS/samples" ] || unavailable samples "the checks on the sample files that tests/README.md lists"
}

find_tsql_parser() {
    if python3 -m pip --version >/dev/null 2>&1 || can_apt_install; then
        .ci/tsql-parser
    else
        unavailable tsql-parser "the checks with Microsoft's T-SQL parser, which pip fetches"
    fi
}

# Installs what the suites need besides Rust.
find_test_tools() {
    find_python
    find_powershell
    find_browser
    find_samples
    find_tsql_parser
}

# Like `find_powershell`, for a script that can do nothing without it.
require_powershell() {
    find_powershell
    here pwsh || exit 0
}

# Starts the Samba lab until the script ends, and sets `lab` and `log`. A machine that cannot have a lab skips the
# script. On any other, a lab that does not start is a failure.
start_lab() {
    [ "${CALLBOARD_KDC:-1}" != 0 ] || skip_script "CALLBOARD_KDC=0"
    [ -e /etc/debian_version ] || skip_script "this is not Debian"
    [ "$(id -u)" = 0 ] || skip_script "it needs root, for a network namespace"
    unshare --net --mount true 2>/dev/null || skip_script "this machine allows no network namespace"
    /usr/bin/python3 -c 'import tomllib' 2>/dev/null || skip_script "/usr/bin/python3 is older than 3.11"

    lab=$PWD/tests/kdc-lab
    export KDCLAB_STATE KDCLAB_NETNS=callboard-${0##*/}-$$ PYTHONDONTWRITEBYTECODE=1
    KDCLAB_STATE=$(mktemp -d /var/tmp/callboard-lab.XXXXXX)
    log=$(mktemp)
    trap '"$lab/down.sh" --purge >/dev/null 2>&1 || true; rm -f "$log"' EXIT
    if ! timeout 900 "$lab/up.sh" </dev/null >"$log" 2>&1; then
        tail -n 20 "$log"
        echo "error: the Samba lab did not start" >&2
        exit 1
    fi
}
