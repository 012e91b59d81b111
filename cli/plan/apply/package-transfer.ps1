# ---- Sending files between nodes ---------------------------------------------
# Files travel through this session, so no node opens another node's disk (double hop).
# They are cut into pieces, and one remote call carries a batch of pieces. So neither many files nor large ones cost much.
# A copy gets its name only after its hash is checked.

function Send-PackageItem([hashtable[]]$Items, [hashtable]$To) {
    # Copies files and subfolders, and returns a sentence for each one that failed.
    if (-not $Items) { return }
    $nodes = @($Items.Store.Node | Sort-Object -Unique)
    $failures = @{}
    try {
        Open-NodeSession ($nodes + $To.Node)
        foreach ($node in $nodes) {
            $isSameNode = $node -eq $To.Node
            $ofNode = foreach ($item in $Items) { if ($item.Store.Node -eq $node) { $item } }
            foreach ($batch in Split-Transfer $ofNode $To -IsSameNode:$isSameNode) {
                $pieces = @(foreach ($piece in $batch) { if (-not $failures[$piece.Source + $node]) { $piece } })
                if ($pieces -and -not $isSameNode) { $pieces = @(Read-FilePiece $node $pieces) }
                if (-not $pieces) { continue }
                foreach ($failed in Write-FilePiece $To.Node $pieces) {
                    $failures[$failed.Source + $node] = "$($failed.Source) on $node was not copied. $($failed.Reason)"
                }
            }
        }
    }
    finally { Close-NodeSession }
    $failures.Values | Sort-Object
}

function Split-Transfer([hashtable[]]$Items, [hashtable]$To, [switch]$IsSameNode) {
    # Returns batches of pieces that stay well below the size limits of remoting. Within one node, no bytes travel.
    $maxBytes = [long]2MB
    $maxPieces = 200
    $batch = @()
    $room = $maxBytes
    foreach ($item in $Items) {
        $length = if ($IsSameNode) { 0 } else { $item.Length }
        $offset = [long]0
        do {
            $size = [Math]::Min($maxBytes, $length - $offset)
            if ($size -gt $room -or $batch.Count -eq $maxPieces) { , $batch; $batch = @(); $room = $maxBytes }
            $batch += @{
                Source = $item.Path; Target = "$($To.Path)\$($item.Name)"; Hash = $item.Hash; Replaces = $item.Replaces
                Offset = $offset; Size = $size; IsLast = $offset + $size -eq $length; IsSameNode = [bool]$IsSameNode
            }
            $offset += $size
            $room -= $size
        } while ($offset -lt $length)
    }
    , $batch
}

function Read-FilePiece([string]$Node, [hashtable[]]$Pieces) {
    # Returns each piece with its Bytes, or with the Reason why they cannot be read.
    Invoke-OnNode $Node {
        foreach ($original in $args) {
            # The caller keeps all batches, so they must not hold on to the bytes.
            $piece = $original.Clone()
            try {
                if ($piece.Size) {
                    $stream = (Get-Item -LiteralPath $piece.Source -Force -ErrorAction Stop).OpenRead()
                    try {
                        $stream.Position = $piece.Offset
                        $piece.Bytes = ([IO.BinaryReader]$stream).ReadBytes($piece.Size)
                    }
                    finally { $stream.Dispose() }
                }
            }
            catch { $piece.Reason = $_.Exception.GetBaseException().Message }
            $piece
        }
    } $Pieces
}

function Write-FilePiece([string]$Node, [hashtable[]]$Pieces) {
    # Appends each piece to its copy. Returns the Source and a Reason for each that failed.
    Invoke-OnNode $Node {
        param($Pieces, $PartialName)
        $ErrorActionPreference = 'Stop'
        foreach ($piece in $Pieces) {
            $parent, $leaf = $piece.Target -split '\\(?=[^\\]*$)'
            $path = "$parent\$PartialName"
            try {
                if ($piece.Reason) { throw $piece.Reason }
                if ($piece.Hash -eq 'folder') { $null = New-Item -ItemType Directory -Path $piece.Target -Force; continue }

                $partial = if ($piece.Offset) { Get-Item -LiteralPath $path } else { New-Item -ItemType File -Path $path -Force }
                $stream = $partial.Open('Append', 'Write')
                try {
                    if ($piece.IsSameNode) {
                        $original = (Get-Item -LiteralPath $piece.Source -Force).OpenRead()
                        try { $original.CopyTo($stream) } finally { $original.Dispose() }
                    }
                    elseif ($piece.Size) { $stream.Write($piece.Bytes, 0, $piece.Bytes.Length) }
                }
                finally { $stream.Dispose() }
                if (-not $piece.IsLast) { continue }

                if ((Get-FileHash -LiteralPath $path -Algorithm SHA256).Hash -ne $piece.Hash) { throw 'It has changed during the copy.' }
                if ($piece.Replaces) {
                    if ((Get-FileHash -LiteralPath $piece.Target -Algorithm SHA256).Hash -ne $piece.Replaces) { throw 'Its earlier copy was edited.' }
                    Remove-Item -LiteralPath $piece.Target
                }
                $partial.MoveTo([IO.Path]::Combine($partial.DirectoryName, $leaf))      # fails if the name is taken
            }
            catch {
                @{ Source = $piece.Source; Reason = $_.Exception.GetBaseException().Message }
                Remove-Item -LiteralPath $path -ErrorAction SilentlyContinue
            }
        }
    } $Pieces, (Get-PartialName)
}

function Open-NodeSession([string[]]$Nodes) {
    # Makes the following commands share one connection to each node.
    $Run.Sessions = @{}
    foreach ($node in $Nodes | Sort-Object -Unique | Where-Object { -not (Test-Same $_ $env:COMPUTERNAME) }) {
        $Run.Sessions[$node] = New-PSSession -ComputerName $node
    }
}

function Close-NodeSession {
    foreach ($session in $Run.Sessions.Values) { Remove-PSSession -Session $session -ErrorAction SilentlyContinue }
    $Run.Sessions = $null
}
