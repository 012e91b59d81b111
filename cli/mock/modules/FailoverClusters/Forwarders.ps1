# Writes the C# of NodeIO.File and NodeIO.Directory. A static class cannot be inherited, so each method of the real one is repeated.
function Format-Type([type] $Type) { 'global::' + ($Type.ToString() -replace '`1\[(.*)\]', '<$1>') }

'namespace Microsoft.FailoverClusters.PowerShell;'
'public static partial class NodeIO {'
foreach ($class in 'File', 'Directory') {
    "public static class $class {"
    foreach ($method in [object].Assembly.GetType("System.IO.$class").GetMethods('Public, Static')) {
        $parameters = $method.GetParameters()
        # PowerShell cannot pass a span.
        if ($parameters.Where({ $_.ParameterType.IsByRefLike })) { continue }

        $required = $parameters.Where({ -not $_.IsOptional }).Count
        foreach ($count in $required..$parameters.Count) {
            $given = @($parameters | Select-Object -First $count)
            $declared = $given.ForEach({ "$(Format-Type $_.ParameterType) $($_.Name)" }) -join ', '
            $names = $given.ForEach('Name') -join ', '
            $tests = $given.Where({ $_.Name -cmatch '^path$|(File|Dir)Name$' }).ForEach({ "NodeDisk.IsNodePath($($_.Name))" }) -join ' || '
            $type, $return = if ($method.ReturnType -eq [void]) { 'void', '' } else { 'object', 'return' }

            "public static $type $($method.Name)($declared) {"
            if ($tests) { "if ($tests) $return Call(`"$class.$($method.Name)`", [$names]); else" }
            "$return global::System.IO.$class.$($method.Name)($names); }"
        }
    }
    '}'
}
'}'
