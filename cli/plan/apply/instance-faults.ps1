# ---- What a clustered instance or SSIS needs on a target ---------------------------

function Find-FolderFault([string]$Node, [string]$Path, [string]$Service) {
    if (Invoke-OnNode $Node { param([string]$Path) Test-Path -LiteralPath $Path -ErrorAction Stop } $Path) { return }
    $folder = Format-Literal $Path
    $right = Format-Literal "NT SERVICE\${Service}:(OI)(CI)(F)"
    $command = Format-OnNode $Node "New-Item -ItemType Directory -Path $folder; icacls.exe $folder /grant:r $right"
    New-Fault "the tempdb folder $Path is missing on $Node" 'create it, with full control for the SQL Server service' $command
}

function Read-Certificate([string]$Node, [string]$Thumbprint) {
    Invoke-OnNode $Node {
        param([string]$Thumbprint)
        # Without -Force, a certificate that was archived at its renewal is hidden, although it may be in use.
        $found = Get-ChildItem -Path Cert:\LocalMachine\My -Force -ErrorAction Stop | Where-Object { $_.Thumbprint -eq $Thumbprint }
        if (-not $found) { 'is missing' } elseif ($found.HasPrivateKey) { 'is present' } else { 'has no private key' }
    } $Thumbprint
}

function Find-CertificateFault([string]$Node, [string]$Role, [string]$Instance) {
    # A checkpoint brings the thumbprint along with the role, so only that of the owner node counts.
    $owner = Read-Owner $Role
    $root = 'SOFTWARE\Microsoft\Microsoft SQL Server'
    $id = Read-Registry $owner "$root\Instance Names\SQL" $Instance
    $thumbprint = if ($id) { "$(Read-Registry $owner "$root\$id\MSSQLServer\SuperSocketNetLib" 'Certificate')" -replace '\W' }
    if (-not $thumbprint) { return }
    $state = Read-Certificate $Node $thumbprint
    if ($state -eq 'is present') { return }
    if ($state -eq 'is missing' -and -not (Get-Peer $Node | Where-Object { (Read-Certificate $_ $thumbprint) -eq 'is present' } | Select-Object -First 1)) {
        throw 'It is in the store of no computer, and may be in that of the service account.'
    }
    New-Fault "the TLS certificate of $Instance $state on $Node" "import the certificate $thumbprint with its private key there, and let the service read the key"
}

function Find-DiskFault([string]$Resource, [string[]]$Disks) {
    $instance = Find-Resource $Resource
    $expression = [string]($instance | Get-ClusterResourceDependency -Guid).DependencyExpression
    foreach ($name in $Disks) {
        $disk = Find-Resource $name
        if (-not (Test-Same $disk.OwnerGroup.Name $instance.OwnerGroup.Name)) {
            New-Fault "the disk $name is no longer in the role of $Resource" "move it into that role, and make $Resource depend on it"
        }
        elseif ($expression -notmatch $disk.Id) {
            $command = "Add-ClusterResourceDependency -Resource $(Format-Literal $Resource) -Provider $(Format-Literal $name)"
            New-Fault "the disk $name is not a dependency of $Resource, and may come online too late" 'add the dependency' $command -IsMinor
        }
    }
}

function Find-SsisFault([string]$Node, [string]$Resource, [string]$Key) {
    if (Read-Checkpoint $Resource $Key) { return }
    $wanted = Read-Registry (Find-Resource $Resource).OwnerNode.Name $Key ''
    if (-not $wanted -or (Test-Same (Read-Registry $Node $Key '' $wanted) $wanted)) { return }
    $command = Format-OnNode $Node "Set-ItemProperty -LiteralPath $(Format-Literal "HKLM:\$Key") -Name '(default)' -Value $(Format-Literal $wanted)"
    New-Fault "$Resource would load another configuration file on $Node" "point it to $wanted there" $command
}
