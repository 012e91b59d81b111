# Gives the scripts that callboard writes to the parser of the PowerShell that runs this.
param([Parameter(Mandatory)][string]$Program)
$ErrorActionPreference = 'Stop'

function Invoke-Callboard {
    # With Stop, Windows PowerShell takes a program's notes on standard error for a failure.
    $ErrorActionPreference = 'Continue'
    & $Program @args | Out-Null
    if ($LASTEXITCODE -ne 0) { throw "callboard $args ended with $LASTEXITCODE" }
}

$folder = (New-Item -ItemType Directory -Path ([IO.Path]::GetTempPath()) -Name ([guid]::NewGuid())).FullName
Invoke-Callboard import --collector -o "$folder/collect.ps1"
Invoke-Callboard import --weekly -o "$folder/weekly.ps1"
Invoke-Callboard hop shipped:iis-to-sql-server --collector -o "$folder/collect-chain.ps1"
Invoke-Callboard plan shipped:k2-before shipped:k2 -o "$folder/ssis.json"
Invoke-Callboard plan shipped:two-data-centers --change patch -o "$folder/patch.json"
Invoke-Callboard plan shipped:two-data-centers --change dr-test -o "$folder/dr-test.json"
foreach ($plan in 'ssis', 'patch', 'dr-test') { Invoke-Callboard apply "$folder/$plan.json" --backend script -o "$folder/$plan" }

$mistakes = foreach ($script in Get-ChildItem $folder -Recurse -Filter *.ps1) {
    $errors = $null
    [void][Management.Automation.Language.Parser]::ParseFile($script.FullName, [ref]$null, [ref]$errors)
    $errors
}
Remove-Item $folder -Recurse
if ($mistakes) { throw ($mistakes | Out-String) }
"The scripts parse in PowerShell $($PSVersionTable.PSVersion)."
