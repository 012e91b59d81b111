# Sends remote commands to the sessions in $RealNodes, by the name of their node.
. "$PSScriptRoot/real-node.ps1"

function New-PSSession([string]$ComputerName) { $RealNodes[$ComputerName] }

# A node takes seconds to start, so it stays for the next session.
function Remove-PSSession { }

function Invoke-Command([string]$ComputerName, $Session, [scriptblock]$ScriptBlock, [object[]]$ArgumentList) {
    if ($Session) { Invoke-RealNode $Session $ScriptBlock $ArgumentList -KeepsVariables }
    else { Invoke-RealNode (New-PSSession $ComputerName) "`$ErrorActionPreference = 'Continue'; & {$ScriptBlock`n} @args" $ArgumentList }
}
