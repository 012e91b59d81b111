name: Full
on:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  full:
    runs-on: ubuntu-latest
    # The domain controller and the builds for Windows and the browser need Debian's packages, and root.
    container:
      image: rust:1-bookworm
      # Otherwise the domain controller gets no network namespace, and its part is skipped.
      options: --privileged
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        part: [quick, library, long, trips, laws, collector, wine, nodes, page]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: >-
          apt-get update && apt-get install -y --no-install-recommends
          rustc-web cargo-web rust-web-src gcc-mingw-w64-x86-64-win32
          wine wine64 wine64-preloader chromium firefox-esr fonts-liberation
      - name: Install PowerShell and Pester
        run: |
          curl -fsSL -o /tmp/microsoft.deb https://packages.microsoft.com/config/debian/12/packages-microsoft-prod.deb
          dpkg -i /tmp/microsoft.deb
          apt-get update && apt-get install -y powershell
          pwsh -NoProfile -Command 'Install-Module Pester -MinimumVersion 5.0 -MaximumVersion 5.99 -Scope AllUsers -Force'
      - uses: mamba-org/setup-micromamba@v2
        if: matrix.part == 'nodes'
      - run: rustup target add wasm32-wasip1
        if: matrix.part == 'page'
      - run: npm ci --prefix tests/browser --ignore-scripts && npm ci --prefix cli/page --ignore-scripts
      # Firefox refuses to run as root in a home folder that belongs to another user.
      - run: HOME=/root .ci/full ${{ matrix.part }}
