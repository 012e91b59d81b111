# ---- Names and addresses -----------------------------------------------------

filter Set-DnsName([string]$Value) { $_ | Set-ClusterParameter -Multiple @{ DnsName = $Value; Name = $Value -replace '(?<=.{15}).+' } }

function Test-Subnet($Network, [string]$Address) {
    $Address -and $Network.AddressMask -and
        (([ipaddress]$Address).Address -band ([ipaddress]$Network.AddressMask).Address) -eq ([ipaddress]$Network.Address).Address
}

filter Set-Address([string]$Value, [string]$Network, [string]$Mask) {
    # Address, network and mask go into one call: between two calls they would contradict each other.
    $all = @{ Address = $Value; SubnetMask = [string]($_ | Read-Parameter 'SubnetMask') }
    $found = if ($Network) { Find-Network $Network } else { Get-ClusterNetwork | Where-Object { Test-Subnet $_ $Value } | Select-Object -First 1 }
    if ($found) { $all.Network = $found.Name }
    # The mask stays within one subnet. So does the full mask of an address behind a load balancer.
    $stays = $all.SubnetMask -eq '255.255.255.255' -or ($all.SubnetMask -notin '', '0.0.0.0' -and (Test-Subnet $found ($_ | Read-Parameter 'Address')))
    if ($Mask) { $all.SubnetMask = $Mask } elseif ($found.AddressMask -and -not $stays) { $all.SubnetMask = $found.AddressMask }
    if (-not $all.SubnetMask) { $all.Remove('SubnetMask') }
    if (($_ | Read-Parameter 'EnableDhcp') -eq 1) {
        $all.EnableDhcp = 0
        $Run.Notes += "$($_.Name) no longer uses DHCP. -Undo does not enable it again."
    }
    $_ | Set-ClusterParameter -Multiple $all
}
