# ---- Properties of cluster objects -------------------------------------------

filter Read-Property([string]$Name) { if ($_.$Name -is [ValueType]) { [long]$_.$Name } else { Join-Sorted @($_.$Name) } }

filter Read-Parameter([string]$Name) { ($_ | Get-ClusterParameter | Select-Name $Name).Value }

filter Set-Property([string]$Name, $Value) {
    if ($Value -is [array]) { $_.$Name = [System.Collections.Specialized.StringCollection]$Value } else { $_.$Name = $Value }
}
