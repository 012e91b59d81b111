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
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v4
        with:
          # The scenarios of earlier releases come from their commits.
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      # A newer clippy has new lints, and each is an error.
      - run: rustup toolchain install 1.100.1 --profile default && rustup default 1.100.1
      - run: .ci/run
        if: ${{ !cancelled() }}
  windows:
    runs-on: windows-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - run: cargo test --locked --no-fail-fast
  windows-powershell:
    runs-on: windows-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - run: cargo build --locked
      - name: Parse the scripts with Windows PowerShell 5.1
        shell: powershell
        run: .\.ci\parse-scripts.ps1 -Program .\target\debug\callboard.exe
      - name: Run the collectors in Windows PowerShell 5.1
        if: ${{ !cancelled() }}
        shell: powershell
        run: .\.ci\run-collectors.ps1 -Program .\target\debug\callboard.exe
      - name: Run the table of files, registry, rights and remoting in Windows PowerShell 5.1
        if: ${{ !cancelled() }}
        shell: powershell
        run: |
          Enable-PSRemoting -Force -SkipNetworkProfileCheck
          powershell.exe -NoProfile -File .\tests\powershell\nodes\run-table.ps1 windows
  cluster:
    runs-on: windows-2022
    timeout-minutes: 90
    # The clustering feature may ask for a restart, which a hosted runner cannot make.
    continue-on-error: true
    defaults:
      run:
        shell: powershell
    steps:
      - uses: actions/checkout@v4
      - run: cargo build --locked
      # SQL Server comes first, because its setup refuses to run while a restart is pending. 3010 asks for one.
      - run: choco install sql-server-express --yes --no-progress; if ($LASTEXITCODE -eq 3010) { exit 0 }
      - run: Install-WindowsFeature -Name Failover-Clustering -IncludeManagementTools
      - name: Run the scripts on a cluster of one node
        run: powershell.exe -NoProfile -File .\.ci\real-cluster.ps1 -Program .\target\debug\callboard.exe -Folder target\cluster
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: cluster
          path: target/cluster
  sql-server:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # The image of 2017 has crashed on hosted runners (microsoft/mssql-docker, issue 925).
    continue-on-error: ${{ matrix.tag == '2017-latest' }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { tag: 2017-latest, collation: SQL_Latin1_General_CP1_CI_AS }
          - { tag: 2019-latest, collation: SQL_Latin1_General_CP1_CI_AS }
          - { tag: 2025-latest, collation: Latin1_General_100_CS_AS }
    steps:
      - uses: actions/checkout@v4
      - run: cargo build --locked
      - name: Run the read-only T-SQL against an availability group of two containers, and import the results
        run: tests/sql-server/containers.sh target/debug/callboard ${{ matrix.tag }} ${{ matrix.collation }} target/sql-server
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: sql-server-${{ matrix.tag }}
          path: target/sql-server
