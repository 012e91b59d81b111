# The plan changes the password in the command line of Job from hunter1 to hunter2. No output may show any password.

# Makes the same run as text and as JSON, each on a new cluster. Gives the JSON.
function Assert-Hidden([scriptblock] $Before, [int] $Exit, [string] $Says, [hashtable] $Switches = @{}) {
    Open-Cluster; $null = . $Before
    $text = ./apply.ps1 @Switches *>&1 | Out-String -Width 999
    Open-Cluster; $null = . $Before
    $result = Invoke-Apply $Exit $Says @Switches
    Assert-Same (@($text; $result | ConvertTo-Json -Depth 5; Get-Content apply-*.log) -match 'unter') ''
    $result
}

function Set-Password([string] $Word) { Get-ClusterResource Job | FailoverClusters\Set-ClusterParameter CommandLine "a -p $Word" }

Assert-Hidden { } 0 'preview' @{ WhatIf = $true }
Assert-Same ((Assert-Hidden { } 0 '^DONE').steps.after -match 'CommandLine') 'CommandLine of Job: not shown'
Assert-Hidden { ./apply.ps1 -Json } 0 '^UNDONE' @{ Undo = $true }
Assert-Same (Assert-Hidden { Set-Password hunter3 } 3 'CommandLine of Job').differences.found 'not shown'

# A command that fails, and quotes a piece of the value.
Assert-Hidden { function Set-ClusterParameter { throw "Access denied to 'HUNTER'." } } 1 'reported: Access denied to \*'
Assert-Same ((Get-Content apply-*.log) -match 'should be .*Access denied').Count 2

# Somebody else sets another password at the same moment.
Assert-Hidden { function Set-ClusterParameter { Set-Password hunter4 } } 1 'CommandLine of Job should be'
