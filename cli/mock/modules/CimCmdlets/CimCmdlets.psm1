# Scripts and Pester 4 ask for Get-CimInstance as a compiled cmdlet of a module with this name.
Import-Module (& (Join-Path $PSScriptRoot ../FailoverClusters/Build.ps1))
# A script that asks WMI alone never loads the other module, which starts the cluster.
if (-not [Microsoft.FailoverClusters.PowerShell.Session]::IsOpen) { Import-Module (Join-Path $PSScriptRoot ../FailoverClusters) -Global }
function Get-WmiObject {
    [CmdletBinding()] param([Parameter(Position = 0)] [Alias('ClassName')] [string] $Class, [string] $Namespace = 'root/cimv2', [string] $Filter, [string] $Query, [string[]] $ComputerName, $Credential, $Authentication)
    $of = if ($Query) { @{ Query = $Query } } else { @{ ClassName = $Class; Filter = $Filter } }
    Get-CimInstance @of -Namespace $Namespace -ComputerName $ComputerName
}
Set-Alias gcim Get-CimInstance; Set-Alias gwmi Get-WmiObject
Export-ModuleMember -Cmdlet Get-Cim* -Function Get-WmiObject -Alias gcim, gwmi
