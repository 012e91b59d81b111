# ---- Settings of a node ------------------------------------------------------

function Invoke-OnNode([string]$Node, [scriptblock]$Command, [object[]]$Values) {
    # On this computer directly, on another node through PowerShell remoting.
    if (-not $Node) { return }
    if (Test-Same $Node $env:COMPUTERNAME) { return & $Command @Values }
    if ($Run.SilentNodes -contains $Node) { throw "$Node does not answer." }       # Do not wait for it again.
    $target = if ($Run.Sessions -and $Run.Sessions[$Node]) { @{ Session = $Run.Sessions[$Node] } } else { @{ ComputerName = $Node } }
    try { Invoke-Command @target -ScriptBlock $Command -ArgumentList $Values }
    catch [System.Management.Automation.Remoting.PSRemotingTransportException] {
        $Run.SilentNodes += $Node
        throw "$Node does not answer PowerShell remoting. If it is up, log on to this node itself, not through another computer. $($_.Exception.Message)"
    }
}

function Find-Host([string]$Name) {
    # The node on which a resource is online. A disk that is not has no files.
    if ((Read-State $Name) -eq 'Online') { (Find-Resource $Name).OwnerNode.Name } else { '' }
}

function Read-Folder([string]$Node, [string]$Path) { Invoke-OnNode $Node { param($Path) if (Test-Path -LiteralPath $Path) { 'present' } } $Path }
