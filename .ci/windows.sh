# shellcheck shell=bash
# Shared by the scripts that build Windows programs and run them under Wine. The checks for tools need .ci/lib.sh.

has_rust_sources() { [ -d "$(rustc --print sysroot 2>/dev/null)/lib/rustlib/src/rust/library" ]; }

# Rust's usual Windows target needs Server 2016. This one has no ready-made standard library, so that is built too.
# Without rustup's `rust-src`, that takes Debian's compiler, which is slower and older. With a folder of its own, the two compilers
# don't rebuild each other's work.
windows_target=x86_64-win7-windows-gnu
windows_cargo() {
    local path=$PATH wrapper=
    has_rust_sources || path=/usr/bin:/bin wrapper=$PWD/.ci/debian-rustc
    PATH=$path RUSTC_WORKSPACE_WRAPPER=$wrapper RUSTC_BOOTSTRAP=1 \
        cargo "$1" --locked --ignore-rust-version --target "$windows_target" --target-dir target/windows "${@:2}"
}

missing() { skip_script "$1 is missing. Install the packages in docs/contributing/release.md"; }

require_wine() {
    local tool
    for tool in wine x86_64-w64-mingw32-gcc; do
        here "$tool" || missing "$tool"
    done
}

require_windows_compiler() {
    has_rust_sources && return
    local part
    for part in /usr/bin/cargo /usr/lib/rustlib/src/rust/library; do
        [ -e "$part" ] || missing "$part"
    done
}

# Sets `work` to a folder with a new installation of Wine, which is removed when the script ends.
start_wine() {
    work=$(mktemp -d)
    export WINEPREFIX=$work/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe=' LC_ALL=C.UTF-8
    trap 'stop_wine; rm -rf "$work"' EXIT
    mkdir "$WINEPREFIX"
    boot_wine
}

# By default the server ends with its last program, and a program that starts at that moment fails.
boot_wine() {
    # Wine's services keep the output of the first program open, so that must not be a pipe.
    { wineserver --persistent && wine cmd /c exit; } </dev/null >/dev/null 2>&1
}

stop_wine() {
    wineserver --kill || true
    wineserver --wait
}
