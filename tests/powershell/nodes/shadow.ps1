# Gives an unchanged apply.ps1 real files and a real registry, on two nodes of .ci/wine-nodes. The cluster stays the mock.
# Settings are changed on both, because the simulation needs them. Packages exist only on the real nodes.
. "$PSScriptRoot/real-node.ps1"
$global:Shadow = @{ Nodes = @{}; Differences = @(); AfterCall = $null }

function Start-Shadow {
    $number = 0
    foreach ($node in (Get-ClusterNode).Name) { $Shadow.Nodes[$node] = New-RealNode $node -Wine (++$number) }
    # An alias comes before the script's function.
    Set-Alias Invoke-OnNode Invoke-OnBoth -Scope Global
}

function Invoke-Real([string]$Node, [scriptblock]$Command) { Invoke-RealNode $Shadow.Nodes[$Node] $Command $args }

function Reset-RealNode {
    # Gives each real node the files and SQL Server keys that it has in the mock.
    foreach ($node in $Shadow.Nodes.Keys) {
        Invoke-Real $node { Remove-Item E:\*, P:\*, 'C:\Program Files\Microsoft SQL Server', 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server' -Recurse -Force -ErrorAction Ignore }
        $items = Invoke-Command $node {
            foreach ($item in Get-ChildItem 'C:\Program Files' -Recurse) {
                @{ Path = $item.FullName; Bytes = $item.PSIsContainer ? $null : [Microsoft.FailoverClusters.PowerShell.DriveProvider]::BytesOf($item.FullName) }
            }
            foreach ($key in Get-ChildItem 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server' -Recurse) {
                foreach ($name in $key.GetValueNames()) { @{ Key = $key.Name; Name = $name; Kind = "$($key.GetValueKind($name))"; Value = $key.GetValue($name, $null, 1) } }
            }
        }
        Invoke-Real $node {
            foreach ($one in $args) {
                if ($one.Key) { [Microsoft.Win32.Registry]::SetValue($one.Key, $one.Name, $one.Value, $one.Kind) }
                elseif ($null -eq $one.Bytes) { $null = [IO.Directory]::CreateDirectory($one.Path) }
                else { [IO.File]::WriteAllBytes($one.Path, $one.Bytes) }
            }
        } @items
    }
}

function Invoke-OnBoth([string]$Node, [scriptblock]$Command, [object[]]$Values) {
    if (-not $Node) { return }
    $caller = (Get-PSCallStack)[1].Command
    $isForPackages = $caller -in 'Get-StoreItem', 'Get-FreeSpace', 'Read-FilePiece', 'Write-FilePiece', 'Remove-UnchangedItem'
    $onMock = { Invoke-Command -ComputerName $Node -ScriptBlock $Command -ArgumentList $Values }
    # Wine has no working services, rights or events.
    if (-not $isForPackages -and "$Command" -match 'Cim|-Service|Get-Acl|icacls|WinEvent|NTAccount') { return & $onMock }

    $real = Invoke-RealNode $Shadow.Nodes[$Node] $Command $Values
    if ($Shadow.AfterCall) { & $Shadow.AfterCall $caller $Values }
    if (-not $isForPackages) {
        $mock = & $onMock
        # PowerShell 7 writes UTF-8 without the byte order mark, which is 77u/ in Base64.
        if ($caller -like 'Read-*' -and ("$mock" -creplace '^77u/') -cne ("$real" -creplace '^77u/')) { $Shadow.Differences += "$caller $Node $($Values[0])" }
    }
    $real
}
