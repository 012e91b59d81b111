# PowerShell remoting between the nodes. A remote block runs in this process, as if on its node.

$script:IsRemote = $false

function New-PSSession {
    [CmdletBinding()] param([Parameter(Position = 0, Mandatory)] [Alias('Cn')] [string[]] $ComputerName, $Credential, $Authentication)
    $ErrorActionPreference = Get-CallerPreference $PSCmdlet
    foreach ($computer in $ComputerName) { Connect-SimulatedNode $computer $PSCmdlet }
}

function Remove-PSSession {
    [CmdletBinding()]
    param([Parameter(Position = 0, Mandatory, ValueFromPipeline)] [Alias('Session')] [Microsoft.FailoverClusters.PowerShell.NodeSession[]] $Connection)
    process { foreach ($one in $Connection) { $one.Close() } }
}

function Invoke-Command {
    [CmdletBinding(DefaultParameterSetName = 'Here')]
    param(
        [Parameter(Position = 0, Mandatory, ParameterSetName = 'There')] [Alias('Cn')] [string[]] $ComputerName,
        [Parameter(Position = 0, Mandatory, ParameterSetName = 'Session')] [Alias('Session')] [Microsoft.FailoverClusters.PowerShell.NodeSession[]] $Connection,
        [Parameter(Position = 0, Mandatory, ParameterSetName = 'Here')] [Parameter(Position = 1, ParameterSetName = 'There')]
        [Parameter(Position = 1, ParameterSetName = 'Session')] [scriptblock] $ScriptBlock,
        [Parameter(ParameterSetName = 'There')] [Parameter(ParameterSetName = 'Session')] [string] $FilePath,
        [Alias('Args')] [object[]] $ArgumentList = @(),
        [Parameter(ValueFromPipeline, ParameterSetName = 'Here')] $InputObject,
        [Parameter(ParameterSetName = 'Here')] [switch] $NoNewScope,
        [Parameter(ParameterSetName = 'There')] $Credential,
        [Parameter(ParameterSetName = 'There')] $Authentication,
        [Parameter(ParameterSetName = 'There')] [switch] $HideComputerName
    )
    if ($PSCmdlet.ParameterSetName -eq 'Here') { return Microsoft.PowerShell.Core\Invoke-Command @PSBoundParameters }
    $ErrorActionPreference = Get-CallerPreference $PSCmdlet
    if ($FilePath) { $ScriptBlock = [scriptblock]::Create((Get-Content -Raw -LiteralPath $FilePath -ErrorAction Stop)) }
    if (-not $ScriptBlock) { throw 'Invoke-Command needs -ScriptBlock or -FilePath.' }

    foreach ($target in $Connection ?? $ComputerName) {
        # A remote block has no ticket with which it could log on to a third computer.
        if ($script:IsRemote -and -not $Connection -and -not $Credential -and $Machine::Answering($target) -ne $Session::Node) {
            Write-TransportError "Connecting to remote server $target failed. A specified logon session does not exist." $target $PSCmdlet
            continue
        }
        $remote = if ($Connection) { $target } else { Connect-SimulatedNode $target $PSCmdlet }
        if (-not $remote) { continue }
        if ($remote.State -ne 'Opened') { Write-TransportError "The session to $($remote.ComputerName) is $($remote.State)." $remote.ComputerName $PSCmdlet; continue }

        # The rest of the caller's pipeline runs on the caller's node, so all is collected first.
        $block = Get-RemoteBlock $ScriptBlock $remote.Scope $PSCmdlet
        $arguments = @($ArgumentList | ForEach-Object { , (Copy-Serialized $_) })
        $here = $Session::Node
        $exitCode = $ExecutionContext.SessionState.PSVariable.GetValue('global:LASTEXITCODE')
        $wasRemote = $script:IsRemote
        $results = try {
            $Session::Node = $remote.Node
            $script:IsRemote = "$Authentication" -ne 'CredSSP'
            . $block @arguments 2>&1 | ForEach-Object { if ($_ -is [Management.Automation.ErrorRecord]) { $_ } else { , (Copy-Serialized $_) } }
        }
        finally { $Session::Node = $here; $script:IsRemote = $wasRemote; $global:LASTEXITCODE = $exitCode }

        foreach ($result in $results) {
            if ($result -is [Management.Automation.ErrorRecord]) { $PSCmdlet.WriteError($result) } else { $remote.WriteResult($PSCmdlet, $result) }
        }
    }
}

function Connect-SimulatedNode([string] $Computer, $Caller) {
    $node = $Machine::Answering($Computer)
    if ($node) { return [Microsoft.FailoverClusters.PowerShell.NodeSession]::new($Computer, $node) }
    Write-TransportError "Connecting to remote server $Computer failed." $Computer $Caller
}

function Write-TransportError([string] $Message, [string] $Computer, $Caller) {
    $failure = [Management.Automation.Remoting.PSRemotingTransportException]::new($Message)
    $Caller.WriteError([Management.Automation.ErrorRecord]::new($failure, 'PSSessionStateBroken', 'OpenError', $Computer))
}

function Copy-Serialized($Value) {
    # What crosses to another computer keeps its properties, but loses its methods and its link to the original.
    if ($null -eq $Value -or $Value -is [string] -or $Value.GetType().IsPrimitive) { return $Value }
    , [Management.Automation.PSSerializer]::Deserialize([Management.Automation.PSSerializer]::Serialize($Value, 1))
}

function Get-RemoteBlock([scriptblock] $Block, [psmoduleinfo] $Scope, $Caller) {
    # As on another computer, it has of the caller's variables only those with $using:.
    $text = $Block.Ast.Extent.Text
    $usings = @($Block.Ast.FindAll({ $args[0] -is [Management.Automation.Language.UsingExpressionAst] }, $true))
    [array]::Reverse($usings)
    foreach ($using in $usings) {
        $name = [Management.Automation.Language.UsingExpressionAst]::ExtractUsingVariable($using).VariablePath.UserPath
        $Scope.SessionState.PSVariable.Set($name, (Copy-Serialized $Caller.GetVariableValue($name)))
        $text = ([regex]'(?i)using:').Replace($text, '', 1, $using.Extent.StartOffset - $Block.Ast.Extent.StartOffset)
    }
    if (-not $usings) { $text = "$Block" } elseif ($Block.Ast.Parent) { $text = $text.Substring(1, $text.Length - 2) }
    $Scope.NewBoundScriptBlock([scriptblock]::Create($text))
}
