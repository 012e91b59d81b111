@{
    RootModule        = 'FailoverClusters.psm1'
    ModuleVersion     = '2.0.0.0'
    GUID              = '8d3c51b2-47e9-4c0a-b6f1-2a9e7d40c5b8'
    Description       = 'A simulated failover cluster, answered by callboard serve.'
    FormatsToProcess  = 'FailoverClusters.format.ps1xml'
    # Written out, so that a script that calls one without Import-Module loads the module.
    CmdletsToExport   = @(
        'Add-ClusterCheckpoint', 'Add-ClusterDisk', 'Add-ClusterGenericApplicationRole', 'Add-ClusterGenericServiceRole',
        'Add-ClusterGroup', 'Add-ClusterNode', 'Add-ClusterResource', 'Add-ClusterResourceDependency', 'Get-Cluster',
        'Get-ClusterAvailableDisk', 'Get-ClusterCheckpoint', 'Get-ClusterGroup', 'Get-ClusterNetwork', 'Get-ClusterNetworkInterface',
        'Get-ClusterNode', 'Get-ClusterOwnerNode', 'Get-ClusterParameter', 'Get-ClusterQuorum', 'Get-ClusterResource',
        'Get-ClusterResourceDependency', 'Get-ClusterResourceType', 'Get-ClusterSharedVolume', 'Move-ClusterGroup', 'Move-ClusterResource',
        'Remove-ClusterCheckpoint', 'Remove-ClusterGroup', 'Remove-ClusterNode', 'Remove-ClusterResource',
        'Remove-ClusterResourceDependency', 'Resume-ClusterNode', 'Resume-ClusterResource', 'Set-ClusterOwnerNode', 'Set-ClusterParameter',
        'Set-ClusterQuorum', 'Set-ClusterResourceDependency', 'Start-ClusterGroup', 'Start-ClusterNode', 'Start-ClusterResource',
        'Stop-ClusterGroup', 'Stop-ClusterNode', 'Stop-ClusterResource', 'Suspend-ClusterNode', 'Suspend-ClusterResource',
        'Test-ClusterResourceFailure', 'Update-ClusterFunctionalLevel',
        'Get-Acl', 'Get-HotFix', 'Get-WinEvent', 'Get-Service', 'New-Service', 'Remove-Service',
        'Restart-Service', 'Set-Service', 'Start-Service', 'Stop-Service', 'Get-Partition', 'Set-Partition', 'Invoke-Sqlcmd'
    )
    FunctionsToExport = @(
        'Get-Date', 'Get-FileHash', 'Get-Process', 'Get-WindowsFeature', 'Invoke-Command', 'Restart-Computer', 'Select-Xml', 'Start-Sleep', 'Stop-Computer',
        'Invoke-CallboardStep', 'New-PSSession', 'Remove-PSSession', 'Stop-Process', 'Test-Connection', 'icacls.exe', 'netsh.exe', 'setup.exe', 'whoami.exe', 'wusa.exe'
    )
    AliasesToExport   = '*'
}
