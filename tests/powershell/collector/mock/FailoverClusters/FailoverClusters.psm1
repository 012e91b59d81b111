# A mock of Microsoft's FailoverClusters module for the tests of the collector, which only reads. It does not run callboard.
# Its four changing cmdlets only set up a test. To rehearse a change, use the module of `callboard serve`.
#   CALLBOARD_CLUSTER   the folder of exports to load (as tests/fixtures/exports); a new import of the module starts again from it
#   COMPUTERNAME        the node on which scripts run
$import = if ($env:CALLBOARD_CLUSTER) { $env:CALLBOARD_CLUSTER } else { Join-Path $PSScriptRoot '../../../../fixtures/exports' }
Import-Module (& (Join-Path $PSScriptRoot Build.ps1))
$Simulator = [Microsoft.FailoverClusters.PowerShell.Simulator]

# ---- the description ----
function Import-Objects([string] $file, [string] $type) {
    foreach ($object in Import-Clixml -LiteralPath (Join-Path $import $file)) {
        $values = @{}
        foreach ($property in $object.PSObject.Properties) {
            $value = $property.Value
            if ($value -is [System.Collections.IList]) { $list = [System.Collections.Specialized.StringCollection]::new(); foreach ($item in $value) { $null = $list.Add("$item") }; $value = $list }
            elseif ($null -ne $value -and $value -isnot [bool]) { $value = "$value" }
            $values[$property.Name] = $value
        }
        $Simulator::Load($type, $values)
    }
}
function Import-Table([string] $text, [string] $command) {
    # The table that follows the command; columns begin where the dashes begin.
    $lines = @($text.Substring($text.IndexOf("PS C:\> $command") + 1) -split "`r?`n" | Select-Object -Skip 2)
    $starts = @([regex]::Matches($lines[1], '-+') | ForEach-Object Index)
    foreach ($line in $lines | Select-Object -Skip 2) {
        if (-not $line.Trim()) { break }
        , @(for ($i = 0; $i -lt $starts.Count; $i++) { $to = if ($i + 1 -lt $starts.Count) { [Math]::Min($starts[$i + 1], $line.Length) } else { $line.Length }; if ($starts[$i] -lt $to) { $line.Substring($starts[$i], $to - $starts[$i]).Trim() } else { '' } })
    }
}
if (-not $env:COMPUTERNAME) { $env:COMPUTERNAME = "$(@(Import-Clixml -LiteralPath (Join-Path $import GetClusterNode.XML))[0].Name)" }
$Simulator::Clear($env:COMPUTERNAME)
if (-not $Simulator::Repeat($import)) {
    $Simulator::Describe($import)
    Import-Objects GetCluster.XML Cluster
    Import-Objects GetClusterNode.XML ClusterNode
    Import-Objects GetClusterNetwork.XML ClusterNetwork
    Import-Objects GetClusterGroup.XML ClusterGroup
    Import-Objects GetClusterResource.XML ClusterResource
    Import-Objects GetClusterQuorum.XML ClusterQuorumSettings
    foreach ($parameter in Import-Clixml -LiteralPath (Join-Path $import GetClusterResourceParameters.XML)) { $Simulator::LoadParameter("$($parameter.ClusterObject)", $parameter.Name, $parameter.Value, "$($parameter.ParameterType)") }
    $tables = Get-Content -Raw -LiteralPath (Join-Path $import powershell-tables.txt)
    foreach ($row in Import-Table $tables 'Get-ClusterResource | Get-ClusterResourceDependency') { $Simulator::LoadDependency($row[0], $row[1]) }
    foreach ($row in Import-Table $tables 'Get-ClusterGroup | Get-ClusterOwnerNode') { $Simulator::LoadOwners($row[0], $true, [string[]] @($row[1].Trim('{}') -split ', ' | Where-Object { $_ })) }
    foreach ($row in Import-Table $tables 'Get-ClusterResource | Get-ClusterOwnerNode') { $Simulator::LoadOwners($row[0], $false, [string[]] @($row[1].Trim('{}') -split ', ' | Where-Object { $_ })) }
    foreach ($row in Import-Table $tables 'Get-ClusterCheckpoint') { $Simulator::LoadCheckpoint($row[0], $row[1]) }
    $nodeOf = @{}; Get-ClusterNode | ForEach-Object { $nodeOf[$_.Id] = $_.Name }
    $registry = Get-Content -Raw -LiteralPath (Join-Path $import cluster.reg)
    $networkOf = @{}; [regex]::Matches($registry, 'Cluster\\Networks\\([^\]]+)\]\s+"Name"="([^"]+)"') | ForEach-Object { $networkOf[$_.Groups[1].Value] = $_.Groups[2].Value }
    [regex]::Matches($registry, 'NetworkInterfaces\\([^\]]+)\]\s+"Name"="([^"]+)"\s+"Node"="([^"]+)"\s+"Network"="([^"]+)"\s+"Address"="([^"]+)"') | ForEach-Object {
        $Simulator::Load('ClusterNetworkInterface', @{ Id = $_.Groups[1].Value; Name = $_.Groups[2].Value; Node = $nodeOf[$_.Groups[3].Value]; Network = $networkOf[$_.Groups[4].Value]; Address = $_.Groups[5].Value; State = 'Up' })
    }
    $Simulator::Loaded()
}

Import-Module (Join-Path $PSScriptRoot ../CimCmdlets) -Global

# ---- the node: services and other nodes ----
function Get-Service { [CmdletBinding()] param([Parameter(Position = 0)] [string[]] $Name = '*', [string[]] $ComputerName)
    foreach ($wanted in $Name) {
        $found = @($Simulator::Services() | Where-Object Name -like $wanted)
        if ($found) { $found } elseif (-not [WildcardPattern]::ContainsWildcardCharacters($wanted)) { Write-Error -Message "Cannot find any service with service name '$wanted'." -ErrorId NoServiceFoundForGivenName -Category ObjectNotFound -TargetObject $wanted }
    }
}
function Get-WindowsFeature { [CmdletBinding()] param([Parameter(Position = 0)] [string[]] $Name = '*') 'Failover-Clustering', 'RSAT-Clustering-PowerShell' | Where-Object { $feature = $_; $Name | Where-Object { $feature -like $_ } } | ForEach-Object { [pscustomobject]@{ Name = $_; Installed = $true; InstallState = 'Installed' } } }

function Invoke-Command {
    # With -ComputerName the block runs here, as if on that node; everything else is PowerShell's own.
    [CmdletBinding(DefaultParameterSetName = 'Here')]
    param([Parameter(Position = 0, Mandatory, ParameterSetName = 'Here')] [Parameter(Position = 1, Mandatory, ParameterSetName = 'There')] [scriptblock] $ScriptBlock, [Parameter(Position = 0, Mandatory, ParameterSetName = 'There')] [string[]] $ComputerName,
        [Alias('Args')] [object[]] $ArgumentList, [Parameter(ValueFromPipeline)] $InputObject, [Parameter(ParameterSetName = 'Here')] [switch] $NoNewScope, [Parameter(ParameterSetName = 'There')] $Credential)
    if ($PSCmdlet.ParameterSetName -eq 'Here') { return Microsoft.PowerShell.Core\Invoke-Command @PSBoundParameters }
    $using = [Collections.Generic.List[psvariable]]::new(); $text = $ScriptBlock.ToString()
    foreach ($name in [regex]::Matches($text, '(?i)\$using:(\w+)') | ForEach-Object { $_.Groups[1].Value } | Sort-Object -Unique) { $using.Add([psvariable]::new("__using_$name", $PSCmdlet.SessionState.PSVariable.GetValue($name))) }
    $remote = [scriptblock]::Create(($text -replace '(?i)\$using:(\w+)', '$$__using_$1'))
    $here = $env:COMPUTERNAME
    foreach ($computer in $ComputerName) {
        try { Use-Node $computer; $remote.InvokeWithContext($null, $using, $ArgumentList) | ForEach-Object { $_ } } finally { Use-Node $here }
    }
}
function Use-Node([string] $name) {
    $node = $name.Split('.')[0]
    if (-not (Get-ClusterNode -Name $node -ErrorAction SilentlyContinue)) { throw "Connecting to remote server $name failed." }
    $Simulator::LocalNode = $node; $env:COMPUTERNAME = $node
}

# Linux lacks these aliases of Windows PowerShell; without them `Get-ClusterGroup | sort Name` calls the program sort.
$aliases = @{ sort = 'Sort-Object'; compare = 'Compare-Object'; diff = 'Compare-Object'; tee = 'Tee-Object'; sleep = 'Start-Sleep'; cat = 'Get-Content'; ls = 'Get-ChildItem'; cp = 'Copy-Item'; mv = 'Move-Item'; rm = 'Remove-Item'; rmdir = 'Remove-Item'
    ps = 'Get-Process'; kill = 'Stop-Process'; start = 'Start-Process'; write = 'Write-Output'; clear = 'Clear-Host'; gsv = 'Get-Service' }
foreach ($alias in $aliases.GetEnumerator()) { if (-not (Get-Alias $alias.Key -ErrorAction SilentlyContinue)) { Set-Alias $alias.Key $alias.Value } }

Export-ModuleMember -Cmdlet *-Cluster* -Alias * -Function Get-Service, Get-WindowsFeature, Invoke-Command
