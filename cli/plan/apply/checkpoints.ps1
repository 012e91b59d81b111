# ---- Registry checkpoints ----------------------------------------------------

function Find-Checkpoint([string]$Name, [string]$Key) {
    Find-Resource $Name | Get-ClusterCheckpoint -RegistryCheckpoint -ErrorAction SilentlyContinue | Select-Name $Key
}

function Read-Checkpoint([string]$Name, [string]$Key) { if (Find-Checkpoint $Name $Key) { 'present' } }
