# ---- The witness -------------------------------------------------------------

function Read-Witness {
    $quorum = Get-ClusterQuorum; $witness = $quorum.QuorumResource
    if ([string]$quorum.QuorumType -eq 'DiskOnly') { "only the disk $($witness.Name)" }
    elseif ($witness.ResourceType.Name -eq 'File Share Witness') { "the share $($witness | Read-Parameter 'SharePath')" }
    elseif ($witness.ResourceType.Name -eq 'Cloud Witness') { 'a cloud witness' }
    elseif ($witness) { "the disk $($witness.Name)" }
}

function Set-ShareWitness([string]$Path, [string]$Name) {
    # Windows chooses the name of the new resource. Returns something only if it has changed something.
    if (-not (Test-Same (Read-Witness) "the share $Path")) { Set-ClusterQuorum -NodeAndFileShareMajority $Path }
    $witness = (Get-ClusterQuorum).QuorumResource
    if ($witness -and -not (Test-Same $witness.Name $Name)) { $witness.Name = $Name; $witness }
}
