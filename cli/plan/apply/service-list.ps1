# ---- The services of a node --------------------------------------------------

function Get-NodeService([string]$Node) {
    # Not Get-Service: in PowerShell 4.0 it does not know the start type.
    Invoke-OnNode $Node { Get-CimInstance -ClassName Win32_Service | Select-Object Name, StartMode, StartName, State, PathName }
}

function Find-Service([string]$Node, [string]$Service) { Get-NodeService $Node | Select-Name $Service }
