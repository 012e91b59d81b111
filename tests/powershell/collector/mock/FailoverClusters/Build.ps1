# Writes the enumerations and property types of types.json as C#, compiles them with the other sources, and keeps the
# assembly in the temporary folder. Returns its path. A changed source gives another path.
param([string] $Types = (Join-Path $PSScriptRoot '../../../reference/types.json'))
$sources = Get-ChildItem -LiteralPath $PSScriptRoot -Filter *.cs | Sort-Object Name
$stamp = (Get-FileHash -InputStream ([IO.MemoryStream]::new([Text.Encoding]::UTF8.GetBytes(
    ((@($Types) + $sources.FullName + $PSCommandPath | ForEach-Object { [IO.File]::ReadAllText($_) }) -join "`0") + $PSVersionTable.PSVersion)))).Hash.Substring(0, 16)
$assembly = Join-Path ([IO.Path]::GetTempPath()) "FailoverClusters-$stamp.dll"
if (Test-Path -LiteralPath $assembly) { return $assembly }

$code = [Text.StringBuilder]::new("using System;`nnamespace Microsoft.FailoverClusters.PowerShell {`n")
foreach ($type in (Get-Content -Raw -LiteralPath $Types | ConvertFrom-Json -AsHashtable).GetEnumerator()) {
    if ($type.Key -in 'ClusterObject', 'ClusterParameter') { continue }
    if ($type.Value.enum) {
        $members = $type.Value.values.GetEnumerator() | ForEach-Object { "$($_.Key) = $($_.Value)" }
        $null = $code.AppendLine("public enum $($type.Key) : $($type.Value.enum) { $($members -join ', ') }")
        continue
    }
    $null = $code.AppendLine("public partial class $($type.Key) : ClusterObject {")
    foreach ($property in $type.Value.properties.GetEnumerator()) {
        $of = $property.Value -replace '^(Collections|Security)\.', 'System.$1.'
        $null = $code.AppendLine("  public $of $($property.Key) { get { return Get<$of>(`"$($property.Key)`"); } set { Set(`"$($property.Key)`", value); } }")
    }
    $null = $code.AppendLine('}')
}
$null = $code.AppendLine('}')
$part = "$assembly.$PID"
Set-Content -LiteralPath "$part.cs" -Value $code.ToString()
Add-Type -Path (@("$part.cs") + $sources.FullName) -OutputAssembly $part -OutputType Library -ErrorAction Stop
Remove-Item -LiteralPath "$part.cs"
Move-Item -LiteralPath $part -Destination $assembly -Force
$assembly
