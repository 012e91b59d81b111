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
      - run: cargo fmt --all --check
      - run: cargo clippy --workspace --all-targets --all-features -- -D warnings --cfg no_old_names
      - run: cargo test --locked --workspace --features thorough --profile ci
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
