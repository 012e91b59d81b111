<#
.SYNOPSIS
Finds printed commands that would not work as printed, or that do something else than a reader expects.

.DESCRIPTION
Input is JSON: a list of snippets, or an object with a list named "snippets". A snippet is one thing that a reader copies:

  text     the command or commands; the only field that must be there
  id       its name in the findings
  file, line   where it is printed
  shell    "powershell" (default): nothing beside it says which PowerShell to use
           "windows-powershell": the text beside it says Windows PowerShell
  from     the oldest Windows Server that the text speaks of, such as "2016"; default 2012
  accept   rules that its owner has judged and that do not apply to it

Nothing is run. The parser of this PowerShell reads the text; commands, parameters and properties are looked up in ../reference and
check-commands.json. Exit code 0: no finding. 1: findings. 2: the input cannot be used.

.EXAMPLE
pwsh -NoProfile -File check-commands.ps1 snippets.json
.EXAMPLE
my-program --list-commands | pwsh -NoProfile -File check-commands.ps1 -Json
#>
[CmdletBinding()]
param(
    [Parameter(Position = 0)] [string] $Path,
    [switch] $Json,
    [string] $Reference = (Join-Path $PSScriptRoot '../reference')
)
Set-StrictMode -Version 2
$ErrorActionPreference = 'Stop'
trap { [Console]::Error.WriteLine("check-commands: $_"); exit 2 }

# --- Data ---------------------------------------------------------------------------------------------------------------------

function Read-Json([string] $file) { Get-Content -Raw -LiteralPath $file -Encoding UTF8 | ConvertFrom-Json }

# A field of an object from JSON, whatever its case; nothing if it is not there.
function Get-Field($object, [string] $name) {
    $field = if ($null -ne $object) { $object.PSObject.Properties[$name] }
    if ($field) { $field.Value }
}

$data = Read-Json (Join-Path $PSScriptRoot 'check-commands.json')
$facts = $data.facts
$clusterTypes = Read-Json (Join-Path $Reference 'failoverclusters-cmdlets.json')
$clusterReleases = Read-Json (Join-Path $Reference 'cmdlets-by-release.json')
$builtIn = Read-Json (Join-Path $Reference 'builtin-cmdlets-4.0-5.1.json')
$types = Read-Json (Join-Path $Reference 'types.json')
$common = 'Verbose', 'Debug', 'ErrorAction', 'ErrorVariable', 'WarningAction', 'WarningVariable', 'InformationAction',
    'InformationVariable', 'OutVariable', 'OutBuffer', 'PipelineVariable'
$automatic = '_', 'PSItem', 'args', 'true', 'false', 'null', 'input', 'this', 'matches', 'Error', 'Host', 'HOME', 'PID', 'PWD',
    'PROFILE', 'PSScriptRoot', 'PSCommandPath', 'PSVersionTable', 'LASTEXITCODE', 'ErrorActionPreference', 'ConfirmPreference', '?', '$', '^'

$specs = @{}
# What is known of a command: its parameters, with position, switch and aliases.
function Get-Spec([string] $name) {
    if ($specs.ContainsKey($name)) { return $specs[$name] }
    $entry = Get-Field $data.commands $name
    $cluster = Get-Field $clusterTypes $name
    $spec = if ($entry -or $cluster) {
        $parameters = @(foreach ($word in ([string](Get-Field $entry 'params') -split ' ')) {
            if ($word -match '^(\w+)(?:@(\d+))?(!)?(?:\|(.+))?$') {
                $m = $Matches
                [pscustomobject]@{
                    Name = $m[1]; Position = $(if ($m[2] -and -not $m[3]) { [int]$m[2] } else { -1 }); Switch = [bool]$m[3]
                    Aliases = @(if ($m[4]) { $m[4] -split '\|' })
                }
            }
        })
        foreach ($field in @(if ($cluster) { $cluster.params.PSObject.Properties })) {
            if (-not ($parameters | Where-Object { $_.Name -eq $field.Name })) {
                $parameters += [pscustomobject]@{ Name = $field.Name; Position = -1; Switch = $field.Value -eq 'switch'; Aliases = @() }
            }
        }
        [pscustomobject]@{
            Name = $name; Parameters = $parameters; NotIn7 = [string](Get-Field $entry 'notIn7')
            Module = $(if ($cluster) { 'FailoverClusters' } else { $entry.module })
            Positional = $(if ($entry) { $entry.positional } else { [int]::MaxValue })
        }
    }
    $specs[$name] = $spec
    $spec
}

# --- Findings -----------------------------------------------------------------------------------------------------------------

$findings = [Collections.Generic.List[object]]::new()
$snippet = $null

function Add-Finding([string] $rule, $extent, [string] $message) {
    if (@(Get-Field $snippet 'accept') -contains $rule) { return }
    $line = Get-Field $snippet 'line'
    $findings.Add([pscustomobject][ordered]@{
        id = Get-Field $snippet 'id'; file = Get-Field $snippet 'file'
        line = $(if ($line) { $line + $extent.StartLineNumber - 1 } else { $extent.StartLineNumber })
        rule = $rule; command = ($extent.Text -split '\r?\n')[0]; message = $message
    })
}

# --- Reading a call -------------------------------------------------------------------------------------------------------------

# A walk calls PowerShell for each node, which is slow, so each tree is walked once.
$nodesByTree = @{}
function Find-Ast($ast, [string] $type) {
    if (-not $ast) { return }
    $byType = $nodesByTree[$ast]
    if (-not $byType) {
        $byType = $nodesByTree[$ast] = @{}
        foreach ($node in $ast.FindAll({ $true }, $true)) { $byType[$node.GetType().Name] += @($node) }
    }
    foreach ($node in $byType[$type]) { $node }
}

# The text of a value that stands there as it is; nothing if it is computed.
function Get-Constant($ast) {
    if ($null -eq $ast) { return }
    switch ($ast.GetType().Name) {
        'StringConstantExpressionAst' { $ast.Value }
        'ConstantExpressionAst' { [string]$ast.Value }
        'ArrayLiteralAst' { foreach ($item in $ast.Elements) { Get-Constant $item } }
    }
}

function Get-HashKeys($ast) { foreach ($table in Find-Ast $ast 'HashtableAst') { foreach ($pair in $table.KeyValuePairs) { Get-Constant $pair.Item1 } } }

# The real name of a command: an alias is followed.
function Get-CommandName($ast) {
    $name = $ast.GetCommandName()
    if (-not $name) { return }
    $real = Get-Field $facts.aliases.names $name
    if ($real) { $real } else { $name }
}

# Binds the arguments of a command as PowerShell would, and reports what cannot be bound.
function Read-Call($ast) {
    $name = Get-CommandName $ast
    $spec = if ($name) { Get-Spec $name }
    $call = [pscustomobject]@{ Ast = $ast; Name = [string]$name; Spec = $spec; Values = @{}; Splatted = $false }
    if (-not $spec) { return $call }
    $loose = @()
    for ($i = 1; $i -lt $ast.CommandElements.Count; $i++) {
        $element = $ast.CommandElements[$i]
        if ($element.GetType().Name -ne 'CommandParameterAst') {
            if ((Get-Field $element 'Splatted')) { $call.Splatted = $true } else { $loose += $element }
            continue
        }
        $typed = $element.ParameterName
        $found = @($spec.Parameters.Where({ $_.Name -eq $typed }))
        if (-not $found) { $found = @($spec.Parameters.Where({ $_.Aliases -contains $typed })) }
        if (-not $found) { $found = @($spec.Parameters.Where({ $_.Name -like "$typed*" })) }
        $value = $element.Argument
        $next = if ($i + 1 -lt $ast.CommandElements.Count) { $ast.CommandElements[$i + 1] }
        $hasNext = $next -and $next.GetType().Name -ne 'CommandParameterAst'
        if ($found.Count -eq 1) {
            if (-not $found[0].Switch -and -not $value -and $hasNext) { $value = $next; $i++ }
            $call.Values[$found[0].Name] = $value
            Test-Release $call $found[0] $element
        } else {
            if (-not $value -and $hasNext) { $i++ }
            if (-not ($common -like "$typed*")) {
                $why = if ($found) { "can mean $($found.Name -join ' or ')" } else { 'does not exist' }
                Add-Finding 'parameter' $element.Extent "-$typed of $name $why"
            }
        }
    }
    $places = @($spec.Parameters | Where-Object { $_.Position -ge 0 -and -not $call.Values.ContainsKey($_.Name) } |
        Group-Object Position | Sort-Object { [int]$_.Name })
    $taken = @($spec.Parameters.Where({ $_.Position -ge 0 -and $call.Values.ContainsKey($_.Name) })).Count
    if ($loose.Count + $taken -gt $spec.Positional) {
        Add-Finding 'stray-argument' $loose[-1].Extent "$name takes no further value here: put a name with blanks into quotes"
    }
    for ($i = 0; $i -lt [Math]::Min($loose.Count, $places.Count); $i++) {
        foreach ($parameter in $places[$i].Group) { $call.Values[$parameter.Name] = $loose[$i] }    # which set it is does not matter here
    }
    $call
}

# --- Does it exist there? ---------------------------------------------------------------------------------------------------------

function Get-ReleaseName {
    $from = [string](Get-Field $snippet 'from')
    if ($from -lt '2016') { '2012' } elseif ($from -lt '2025') { '2016' } else { '2025' }
}

function Test-Release($call, $parameter, $element) {
    $release = Get-ReleaseName
    $typed = $element.ParameterName
    $cluster = Get-Field $clusterReleases $call.Name
    if ($cluster -and $parameter.Name -notin 'Confirm', 'WhatIf') {
        $known = { param($name) @(Get-Field $cluster.params $name) -contains $release }
        $isOldName = $parameter.Name -ne $typed -and $parameter.Aliases -contains $typed -and (& $known $typed)
        if (-not (& $known $parameter.Name) -and -not $isOldName) {
            $old = @($parameter.Aliases | Where-Object { & $known $_ })
            $instead = if ($old) { "; -$($old[0]) works in every release" }
            Add-Finding 'release' $element.Extent "-$typed of $($call.Name) is not in Windows Server $release$instead"
        }
    }
}

function Test-Exists($call) {
    $name = $call.Name
    if (-not $name) { return }
    if ($call.Spec) {
        $release = Get-ReleaseName
        $cluster = Get-Field $clusterReleases $name
        if ($cluster -and $cluster.in -notcontains $release) { Add-Finding 'release' $call.Ast.Extent "$name is not in Windows Server $release" }
        $shipped = Get-Field $builtIn $name
        if ($release -eq '2012' -and $shipped -and -not (Get-Field $shipped '4.0')) {
            Add-Finding 'release' $call.Ast.Extent "$name needs Windows PowerShell 5.1; Windows Server 2012 R2 comes with 4.0"
        }
        return
    }
    Test-Program $call
    $shadow = Get-Field $facts.aliases.shadow $name
    if ($shadow) {
        Add-Finding 'alias' $call.Ast.Extent "$name is $shadow in Windows PowerShell: write $name.exe for the program"
    } elseif ($name -notmatch '[\\/]' -and @($facts.programs.names) + $facts.windows.programs -notcontains ($name -replace '\.exe$')) {
        Add-Finding 'command' $call.Ast.Extent "no command named $name is known"
    }
}

# Programs split their command line at blanks: how many values may follow the verb?
function Test-Program($call) {
    $words = @($call.Ast.CommandElements | ForEach-Object { $_.Extent.Text })
    if ($words.Count -lt 2) { return }
    $most = Get-Field $facts.programs.values "$($call.Name -replace '\.exe$') $($words[1].TrimStart('-', '/'))"
    $values = @($words | Select-Object -Skip 2 | Where-Object { $_ -notmatch '^[-/]' })
    if ($null -ne $most -and $values.Count -gt $most) {
        Add-Finding 'stray-argument' $call.Ast.Extent "$($call.Name) takes $most values here, not $($values.Count): put a name with blanks into quotes"
    }
}

# --- Syntax that Windows PowerShell lacks -----------------------------------------------------------------------------------------

function Test-Syntax($ast, $tokens) {
    $newer = @{
        TernaryExpressionAst = '?:'; PipelineChainAst = '&& and ||'
        TypeDefinitionAst = 'class and enum (5.0 has them, 4.0 has not)'; UsingStatementAst = 'using (5.0 has it, 4.0 has not)'
    }
    foreach ($type in $newer.Keys) {
        foreach ($found in Find-Ast $ast $type) { Add-Finding 'newer-syntax' $found.Extent "Windows PowerShell does not know $($newer[$type])" }
    }
    foreach ($token in $tokens) {
        if ("$($token.Kind)" -eq 'Comment' -and $token.Text -match '^#\s*or\b') {
            Add-Finding 'alternatives' $token.Extent 'who pastes the block runs both: give each alternative a block of its own'
        }
        if ("$($token.Kind)" -in 'QuestionQuestion', 'QuestionQuestionEquals', 'QuestionDot', 'QuestionLBracket') {
            Add-Finding 'newer-syntax' $token.Extent "Windows PowerShell does not know $($token.Text)"
        }
    }
}

function Test-Variables($ast) {
    $set = @(Find-Ast $ast 'AssignmentStatementAst' | ForEach-Object { Find-Ast $_.Left 'VariableExpressionAst' }) +
        @(Find-Ast $ast 'ForEachStatementAst' | ForEach-Object { $_.Variable }) + @(Find-Ast $ast 'ParameterAst' | ForEach-Object { $_.Name })
    $names = @($set | ForEach-Object { $_.VariablePath.UserPath })
    foreach ($variable in Find-Ast $ast 'VariableExpressionAst') {
        $name = $variable.VariablePath.UserPath -replace '^(using|script|global|local):'
        if ($variable.VariablePath.DriveName -or $automatic -contains $name -or $names -contains $name) { continue }
        Add-Finding 'variable' $variable.Extent "`$$name has no value here: a name with `$ belongs in single quotes"
    }
}

# --- Properties of cluster objects --------------------------------------------------------------------------------------------------

$variableTypes = @{}
# The cluster type that an expression or pipeline gives; nothing if it is not known.
function Get-ClusterType($ast) {
    if ($null -eq $ast) { return }
    switch ($ast.GetType().Name) {
        'ParenExpressionAst' { Get-ClusterType $ast.Pipeline }
        'VariableExpressionAst' { $variableTypes[$ast.VariablePath.UserPath] }
        'CommandExpressionAst' { Get-ClusterType $ast.Expression }
        'CommandAst' { Get-Field $facts.output.types (Get-CommandName $ast) }
        'PipelineAst' { Get-PipelineType $ast $ast.PipelineElements.Count }
    }
}

# The cluster type that the first elements of a pipeline hand on.
function Get-PipelineType($pipeline, [int] $count) {
    $type = $null
    foreach ($element in @($pipeline.PipelineElements)[0..($count - 1)]) {
        $keeps = $element.GetType().Name -eq 'CommandAst' -and (Get-CommandName $element) -in 'Where-Object', 'Sort-Object'
        if (-not $keeps) { $type = Get-ClusterType $element }
    }
    $type
}

# The cluster type that is piped into a call.
function Get-InputType($call) {
    $pipeline = $call.Ast.Parent
    if ($pipeline.GetType().Name -ne 'PipelineAst') { return }
    $place = @($pipeline.PipelineElements).IndexOf($call.Ast)
    if ($place -gt 0) { Get-PipelineType $pipeline $place }
}

function Test-Property($type, [string] $name, $extent) {
    $known = Get-Field (Get-Field $types $type) 'properties'
    if ($known -and $name -notmatch '[*?]' -and -not $known.PSObject.Properties[$name]) {
        Add-Finding 'property' $extent "$type has no property $name"
    }
}

function Test-Properties($ast, $calls) {
    foreach ($member in Find-Ast $ast 'MemberExpressionAst') {
        $name = Get-Constant $member.Member
        if ($name) { Test-Property (Get-ClusterType $member.Expression) $name $member.Extent }
    }
    foreach ($call in $calls) {
        if ($call.Name -notin 'Format-Table', 'Format-List', 'Select-Object', 'Sort-Object', 'Where-Object') { continue }
        $type = Get-InputType $call
        if ($type) { foreach ($name in @(Get-Constant $call.Values['Property'])) { Test-Property $type $name $call.Ast.Extent } }
    }
}

# --- PowerShell 7 -------------------------------------------------------------------------------------------------------------------
# There the cluster module runs in a compatibility session: its objects are copies.

function Test-Edition($ast, $calls) {
    if ((Get-Field $snippet 'shell') -eq 'windows-powershell') { return }
    $say = 'say Windows PowerShell beside it, or write it differently'
    foreach ($call in $calls) {
        if (-not $call.Spec -or -not $call.Spec.NotIn7) { continue }
        if ($call.Spec.NotIn7 -eq '*') { Add-Finding 'edition' $call.Ast.Extent "PowerShell 7 has no $($call.Name): $say" }
        foreach ($gone in $call.Spec.NotIn7 -split ' ') {
            if ($call.Values.ContainsKey($gone)) { Add-Finding 'edition' $call.Ast.Extent "in PowerShell 7 $($call.Name) has no -${gone}: $say" }
        }
    }
    foreach ($assignment in Find-Ast $ast 'AssignmentStatementAst') {
        if ($assignment.Left.GetType().Name -eq 'MemberExpressionAst' -and (Get-ClusterType $assignment.Left.Expression)) {
            Add-Finding 'edition' $assignment.Extent "PowerShell 7 changes a copy, and the cluster stays as it is: $say"
        }
    }
    foreach ($call in $calls) {
        if ($call.Spec -and $call.Spec.Module -eq 'FailoverClusters' -and (Get-InputType $call)) {
            Add-Finding 'edition' $call.Ast.Extent "PowerShell 7 cannot pipe cluster objects into $($call.Name): $say"
        }
    }
}

# --- It runs, and does something else -------------------------------------------------------------------------------------------------

# What follows a call in the same snippet: a reader pastes all of it.
function Test-IsLast($ast, $call) {
    $last = @($ast.EndBlock.Statements)[-1]
    $call.Ast.Extent.StartOffset -ge $last.Extent.StartOffset
}

function Test-Effect($ast, $calls) {
    $names = @($calls | ForEach-Object { $_.Name })
    $restarts = $names -contains 'Stop-ClusterResource' -and $names -contains 'Start-ClusterResource'
    foreach ($call in $calls) {
        $v = $call.Values
        $at = $call.Ast.Extent
        if ($facts.asksFirst.commands -contains $call.Name -and -not ($v.ContainsKey('Force') -or $v.ContainsKey('Confirm')) -and -not (Test-IsLast $ast $call)) {
            $quiet = if ($call.Spec.Parameters.Name -contains 'Force') { '-Force' } else { '-Confirm:$false' }
            Add-Finding 'asks-first' $at "it asks for confirmation, and takes the next pasted line for the answer: add $quiet"
        }
        if ($facts.windows.programs -contains ($call.Name -replace '\.exe$') -and -not (Test-IsLast $ast $call) -and @($call.Ast.Parent.PipelineElements)[-1] -eq $call.Ast) {
            Add-Finding 'does-not-wait' $at 'the next line runs while its window is still open: pipe it to Out-Null'
        }
        if ($facts.notRemote.commands -contains $call.Name) {
            for ($up = $call.Ast.Parent; $up; $up = $up.Parent) {
                if ($up.GetType().Name -eq 'CommandAst' -and (Get-CommandName $up) -eq 'Invoke-Command') {
                    Add-Finding 'not-remote' $at 'it does not run in a remote session without CredSSP'
                }
            }
        }
        switch ($call.Name) {
            'Set-ClusterParameter' {
                $late = @(@(Get-Constant $v['Name']) + @(Get-HashKeys $v['Multiple']) | Where-Object { $facts.atNextOnline.names -contains $_ })
                if ($late -and -not $restarts -and $names -notcontains 'Add-ClusterResource') {
                    Add-Finding 'next-online' $at "$($late -join ', ') counts when the resource comes online again: stop it before, start it after"
                }
            }
            'Move-ClusterResource' {
                $before = $calls | Where-Object { $_.Name -in 'Move-ClusterGroup', 'Stop-ClusterGroup', 'Stop-ClusterResource' -and $_.Ast.Extent.StartOffset -lt $at.StartOffset }
                if (-not $before) {
                    Add-Finding 'move' $at 'refused while the roles are on different nodes; and everything that is connected by dependencies moves too'
                }
            }
            'Add-ClusterDisk' {
                $before = @($call.Ast.Parent.PipelineElements)
                if ($before.Count -eq 2 -and (Get-CommandName $before[0]) -eq 'Get-ClusterAvailableDisk') {
                    Add-Finding 'takes-all' $at 'it adds every disk that is free, not one: choose it with Where-Object'
                }
            }
            'Start-ClusterNode' {
                if ($v.ContainsKey('ForceQuorum') -and $names -notcontains 'Stop-ClusterNode') {
                    Add-Finding 'still-running' $at 'the Cluster service may still be waiting for the others: stop it first'
                }
            }
            'Get-Service' {
                $shown = @($calls | ForEach-Object { Get-Constant $_.Values['Property'] })
                if ($v.ContainsKey('ComputerName') -and $shown -notcontains 'MachineName') {
                    Add-Finding 'which-computer' $at 'the output does not say which computer a line is from: use Invoke-Command, or show MachineName'
                }
            }
            'New-ItemProperty' {
                $list = (Get-Constant $v['PropertyType']) -eq 'MultiString'
                if ($v.ContainsKey('Force') -and $list) { Add-Finding 'overwrites' $at 'it replaces the names that others have entered: read the list, add to it, write it' }
                if (-not $v.ContainsKey('Force')) { Add-Finding 'exists-already' $at 'it fails where the value exists: Set-ItemProperty -Type creates or changes it' }
            }
            'New-Item' {
                if ($v.ContainsKey('Force') -and (Get-Constant $v['Path']) -match '^(HKLM:|HKCU:|Registry::)') {
                    Add-Finding 'overwrites' $at 'on a registry key -Force deletes the key with all its values first'
                }
            }
            'Get-WinEvent' {
                foreach ($source in @(Get-Constant $v['ProviderName']) + @(foreach ($table in Find-Ast $v['FilterHashtable'] 'HashtableAst') {
                    foreach ($pair in $table.KeyValuePairs) { if ((Get-Constant $pair.Item1) -eq 'ProviderName') { Get-Constant $pair.Item2.PipelineElements[0].Expression } }
                })) {
                    $real = if ($source) { Get-Field $facts.eventSources.exact $source }
                    if ($real) { Add-Finding 'event-source' $at "the source has the release's number in its name: write $real" }
                }
            }
            'Invoke-Sqlcmd' {
                if (-not ($v.ContainsKey('TrustServerCertificate') -or $v.ContainsKey('Encrypt') -or $call.Splatted)) {
                    Add-Finding 'certificate' $at 'since version 22 of the module it refuses the certificate that SQL Server makes for itself'
                }
            }
            'setspn' { if ($at.Text -match '(?i)\s[-/]A\b') { Add-Finding 'setspn' $at '-A does not look for duplicates: use -S' } }
        }
        if ($call.Name -match '^Set-AD') {
            $replaced = @(Get-HashKeys $v['Replace']) + @(if (@(Get-HashKeys $v['ServicePrincipalNames']) -contains 'Replace') { 'servicePrincipalName' }) +
                @(if ($v.ContainsKey('PrincipalsAllowedToDelegateToAccount') -and -not ($names -match '^Get-AD')) { 'PrincipalsAllowedToDelegateToAccount' })
            $lists = @($replaced | Where-Object { $_ -in 'servicePrincipalName', 'msDS-AllowedToDelegateTo', 'PrincipalsAllowedToDelegateToAccount' })
            if ($lists) { Add-Finding 'overwrites' $at "it replaces all of $($lists -join ', '): read the list and add to it" }
        }
    }
    foreach ($assignment in Find-Ast $ast 'AssignmentStatementAst') {
        $member = if ($assignment.Left.GetType().Name -eq 'MemberExpressionAst') { Get-Constant $assignment.Left.Member }
        if ($member -and $facts.atNextOnline.names -contains $member -and -not $restarts) {
            Add-Finding 'next-online' $assignment.Extent "$member counts when the resource comes online again: stop and start it"
        }
    }
    foreach ($cast in Find-Ast $ast 'ConvertExpressionAst') {
        if ($cast.Type.TypeName.Name -eq 'xml' -and (Find-Ast $cast.Child 'CommandAst' | Where-Object { (Get-CommandName $_) -eq 'Get-Content' })) {
            Add-Finding 'xml-text' $cast.Extent 'it passes an empty file and wrong bytes, which the service refuses: use (New-Object Xml.XmlDocument).Load(''FILE'')'
        }
    }
}

# A resource that the snippet creates must be able to come online, and must be brought online if others need it.
function Test-NewResources($calls) {
    $dependencies = @($calls | Where-Object { $_.Name -in 'Add-ClusterResourceDependency', 'Set-ClusterResourceDependency' })
    $parameters = @($calls | Where-Object { $_.Name -eq 'Set-ClusterParameter' } | ForEach-Object { Get-Constant $_.Values['Name']; Get-HashKeys $_.Values['Multiple'] })
    foreach ($call in @($calls | Where-Object { $_.Name -eq 'Add-ClusterResource' })) {
        $name = Get-Constant $call.Values['Name']
        $type = [string](Get-Constant $call.Values['ResourceType'])
        $needs = Get-Field $facts.required.types $type
        $provider = Get-Field $needs 'dependsOn'
        if ($provider -and -not ($dependencies | Where-Object { (Get-Constant $_.Values['Resource']) -eq $name })) {
            Add-Finding 'cannot-come-online' $call.Ast.Extent "a resource of type $type needs a dependency on one of type $provider"
        }
        $missing = @(Get-Field $needs 'parameters' | Where-Object { $_ -and $parameters -notcontains $_ })
        if ($missing) { Add-Finding 'cannot-come-online' $call.Ast.Extent "a resource of type $type needs $($missing -join ', ')" }
        $isNeeded = $dependencies | Where-Object { (Get-Constant $_.Values['Provider']) -eq $name }
        if ($isNeeded -and -not (@($calls.Name) -match '^Start-Cluster(Resource|Group)$')) {
            Add-Finding 'left-offline' $call.Ast.Extent 'a new resource is offline, and nothing here brings it online'
        }
    }
}

# --- All of it ------------------------------------------------------------------------------------------------------------------------

function Test-Snippet {
    $tokens = $errors = $null
    $ast = [Management.Automation.Language.Parser]::ParseInput([string]$snippet.text, [ref]$tokens, [ref]$errors)
    foreach ($problem in $errors) { Add-Finding 'syntax' $problem.Extent $problem.Message }
    if ($errors -or -not $ast.EndBlock.Statements) { return }
    $variableTypes.Clear()
    foreach ($assignment in Find-Ast $ast 'AssignmentStatementAst') {
        if ($assignment.Left.GetType().Name -eq 'VariableExpressionAst') { $variableTypes[$assignment.Left.VariablePath.UserPath] = Get-ClusterType $assignment.Right }
    }
    $own = @(Find-Ast $ast 'FunctionDefinitionAst' | ForEach-Object { $_.Name })
    $calls = @(Find-Ast $ast 'CommandAst' | Where-Object { $own -notcontains $_.GetCommandName() } | ForEach-Object { Read-Call $_ })
    foreach ($call in $calls) { Test-Exists $call }
    Test-Syntax $ast $tokens
    Test-Variables $ast
    Test-Properties $ast $calls
    Test-Edition $ast $calls
    Test-Effect $ast $calls
    Test-NewResources $calls
}

$document = if ($Path) { Read-Json $Path } else { [Console]::In.ReadToEnd() | ConvertFrom-Json }
$snippets = @(if ($document -isnot [array] -and $document.PSObject.Properties['snippets']) { $document.snippets } else { $document })
if (-not $snippets) { throw 'the input holds no snippets' }
foreach ($item in $snippets) {
    if (-not (Get-Field $item 'text')) { throw 'a snippet has no text' }
    $snippet = $item
    Test-Snippet
}

if ($Json) {
    ConvertTo-Json -InputObject @($findings) -Depth 3
} else {
    foreach ($f in $findings) {
        $place = if ($f.file) { "$($f.file):$($f.line)" } elseif ($f.id) { "$($f.id):$($f.line)" } else { "line $($f.line)" }
        "${place}: $($f.rule): $($f.message)`n    $($f.command)"
    }
    "$($snippets.Count) snippets, $($findings.Count) findings"
}
exit [int]($findings.Count -gt 0)
