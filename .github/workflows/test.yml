name: Test
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  linux:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
        with:
          # The public interface is compared with a released commit.
          fetch-depth: 0
      - run: cargo install --locked cargo-semver-checks --version 0.51.0
      - run: .ci/run
  windows:
    runs-on: windows-latest
    steps:
      - uses: actions/checkout@v4
      - run: cargo build --locked
      - name: Parse the scripts with Windows PowerShell 5.1
        shell: powershell
        run: .\.ci\parse-scripts.ps1 -Program .\target\debug\callboard.exe
      - name: Run the collectors in Windows PowerShell 5.1
        shell: powershell
        run: .\.ci\run-collectors.ps1 -Program .\target\debug\callboard.exe
      - run: cargo test --locked --workspace
  sql-server:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        include:
          - { tag: 2017-latest, collation: SQL_Latin1_General_CP1_CI_AS }
          - { tag: 2025-latest, collation: Latin1_General_100_CS_AS }
    steps:
      - uses: actions/checkout@v4
      - run: cargo build --locked
      - name: Run the read-only T-SQL against an availability group of two containers
        run: tests/sql-server/containers.sh target/debug/callboard ${{ matrix.tag }} ${{ matrix.collation }}
