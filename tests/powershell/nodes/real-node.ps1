# Nodes that are real PowerShell processes, reached through PowerShell's own remoting protocol.

function New-RealNode {
    # Starts this PowerShell with $Folder as its drive D:, or with -Wine, the Windows build on a node of .ci/wine-nodes.
    [CmdletBinding()] param([string]$Name, [string]$Folder, [int]$Wine)
    $process = New-Object Management.Automation.Runspaces.PowerShellProcessInstance
    $start = $process.Process.StartInfo
    $null = $start.Environment.Remove('PSModulePath')      # The node must not find the mock.
    if ($Wine) {
        # Any line on standard error breaks the session, and Wine writes some.
        $start.FileName = 'sh'
        $start.ArgumentList.Clear()
        '-c', 'exec wine "$0" -s -NoLogo -NoProfile 2>/dev/null', $env:WINE_POWERSHELL | ForEach-Object { $start.ArgumentList.Add($_) }
        $start.Environment['WINEPREFIX'] = "$env:WINE_NODES/N$Wine"
        $start.Environment['WINEDLLOVERRIDES'] = 'mshtml,winemenubuilder.exe='
    }

    $runspace = [runspacefactory]::CreateOutOfProcessRunspace([Management.Automation.Runspaces.TypeTable]::LoadDefaultTypeFiles(), $process)
    $runspace.Open()
    $session = [Management.Automation.Runspaces.PSSession]::Create($runspace, 'Pipe', $PSCmdlet)
    Microsoft.PowerShell.Core\Invoke-Command -Session $session -ArgumentList $Name, $Folder -ScriptBlock {
        $env:COMPUTERNAME = $args[0]
        $ProgressPreference = 'SilentlyContinue'
        if ($args[1]) { $null = New-PSDrive -Name D -PSProvider FileSystem -Root $args[1] -Scope Global }
    }
    $session
}

function Invoke-RealNode($Session, [string]$Command, [object[]]$Values, [switch]$KeepsVariables) {
    # PowerShell 7 has renamed one switch.
    if ($PSVersionTable.PSVersion.Major -gt 5) { $Command = $Command -replace '-Encoding Byte', '-AsByteStream' }
    # An inner block forgets its variables, as a connection for one command does.
    if (-not $KeepsVariables) { $Command = "& {$Command`n} @args" }
    Microsoft.PowerShell.Core\Invoke-Command -Session $Session -ScriptBlock ([scriptblock]::Create($Command)) -ArgumentList $Values
}
