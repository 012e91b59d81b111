# A patch with --fail-back of two instances on two nodes: to its end, and stopped halfway and rolled back.
function Get-Owner { (Get-ClusterGroup Hr, Crm | Sort-Object Name).OwnerNode.Name }
$person = @{
    '^Install .* on (B\d)' = { param($Node) Invoke-Command $Node { wusa kb5031989.msu }; Restart-Computer $Node -Wait }
    '^Remove .* on (B\d)' = { param($Node) Invoke-Command $Node { wusa /uninstall /kb:5031989 }; Restart-Computer $Node -Wait }
}

New-Change whole -Options '--change', patch, '--update', KB5031989, '--fail-back'
Complete-Change $person
Assert-Same (Get-Owner) 'B2 B1'
Assert-Go end

New-Change halfway -Options '--change', patch, '--update', KB5031989, '--fail-back'
$first = ./apply.ps1 -Json | ConvertFrom-Json
$null = $first.message -match 'Install .* on (B\d)'
$null = & $person['^Install .* on (B\d)'] $Matches[1]
Assert-Same (./apply.ps1 -Json | ConvertFrom-Json).exit 3010
Complete-Change $person -Undo
Assert-Same ((Get-Owner) + (Get-ClusterNode).State + (Get-HotFix -ComputerName B1, B2).Count) 'B2 B1 Up Up 0'
