<#
.SYNOPSIS
Gives each text in a JSON list to Microsoft's T-SQL binder, and prints a JSON list with the errors of each, or ''.
#>
param([Parameter(Mandatory)] [string] $Parser, [Parameter(Mandatory)] [string] $Texts)

$ErrorActionPreference = 'Stop'
Add-Type -Path $Parser
Add-Type -Path "$PSScriptRoot/Binder.cs" -ReferencedAssemblies $Parser, netstandard, System.Runtime, System.Collections, System.Linq -IgnoreWarnings -WarningAction Ignore
$binder = [CatalogBinder]::new((Get-Content -LiteralPath "$PSScriptRoot/catalog.json" -Raw | ConvertFrom-Json -AsHashtable))
$errors = foreach ($text in Get-Content -LiteralPath $Texts -Raw -Encoding utf8 | ConvertFrom-Json) { $binder.Check($text) }
ConvertTo-Json -InputObject @($errors) -EscapeHandling EscapeNonAscii
