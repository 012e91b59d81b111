# ---- The services of a target ----------------------------------------------------
# Each Find-...Fault lists what is wrong, with its fix. It throws if it cannot tell.

function Get-TargetService([string]$Node, [string]$Service) {
    # The roles that are checked together share one reading.
    $key = "services of $Node"
    if (-not $Run.Readings.ContainsKey($key)) { $Run.Readings[$key] = @(Get-NodeService $Node) }
    $Run.Readings[$key] | Select-Name $Service
}

function Find-ServiceFault([string]$Node, [string]$Service) {
    # The cluster starts it, so it is rightly stopped on a passive node.
    $found = Get-TargetService $Node $Service
    if ($found.StartMode -eq 'Disabled') {
        $command = Format-OnNode $Node "Set-Service -Name $(Format-Literal $Service) -StartupType Manual"
        New-Fault "the service $Service is disabled on $Node" 'set its startup type to Manual' $command
    }
    if ($found) { return }
    # An estate that was written by hand may have the wrong name.
    if (-not (Get-Peer $Node | Where-Object { Get-TargetService $_ $Service } | Select-Object -First 1)) { throw 'No node has a service of that name.' }
    New-Fault "the service $Service is not installed on $Node" 'install it there; for SQL Server, run Add Node in Setup'
}

function Find-AgentFault([string]$Node, [string]$Role, [string]$Service, [switch]$IsExpected) {
    $found = Get-TargetService $Node $Service
    if ($found.State -in 'Running', 'Start Pending' -and $found.StartMode -ne 'Disabled') { return }
    if (-not $IsExpected -and (-not $found -or (Get-TargetService (Read-Owner $Role) $Service).State -ne 'Running')) { return }
    if (-not $found) { return New-Fault "SQL Server Agent ($Service) is not installed on $Node" 'repair the instance with Setup' }
    $state, $fix, $command = 'stopped', 'start', "Start-Service -Name $(Format-Literal $Service)"
    if ($found.StartMode -eq 'Disabled') {
        $state, $fix, $command = 'disabled', 'enable and start', "Set-Service -Name $(Format-Literal $Service) -StartupType Automatic; $command"
    }
    $fault = New-Fault "SQL Server Agent is $state on $Node, so no job runs there" "$fix the service $Service" (Format-OnNode $Node $command)
    $fault + @{ EndsWithRestart = $found.StartMode -like 'Auto*' }
}
