# Loads the functions with which the change script works on nodes, and stands in for its runner and the cluster.
$parts = 'accounts', 'files', 'instance-faults', 'nodes', 'package-*', 'pending-restart', 'position', 'registry', 'rights', 'settings', 'spellings'
foreach ($part in $parts) {
    foreach ($file in Get-Item "$PSScriptRoot/../../../cli/plan/apply/$part.ps1") { . $file.FullName }
}

$Plan = @{ Id = '0123456789abcdef'; HasWork = $true }
$Steps = @(@{ Id = 1; Changes = @(@{ Number = 1 }) })

function Reset-Run {
    $script:Run = @{ Current = $Steps[0]; Position = 0; Notes = @(); Details = @(); SilentNodes = @() }
    $script:Progress = @{ Marks = @{} }
    $script:Result = @{}
}

function Say { }
function Save-Mark { }
function Find-Node { }
function Confirm-Change { $true }
function Request-Person([string]$Task) { throw "$Task $($Run.Details)" }
