<#
.SYNOPSIS
Gives each text in a JSON list to Microsoft's T-SQL parser, and prints a JSON list with the first error of each, or ''.
#>
param([Parameter(Mandatory)] [string] $Parser, [Parameter(Mandatory)] [string] $Texts)

$ErrorActionPreference = 'Stop'
Add-Type -Path $Parser
$errors = foreach ($text in Get-Content -LiteralPath $Texts -Raw -Encoding utf8 | ConvertFrom-Json) {
    [string]@([Microsoft.SqlServer.Management.SqlParser.Parser.Parser]::Parse($text).Errors)[0].Message
}
ConvertTo-Json -InputObject @($errors) -EscapeHandling EscapeNonAscii
