// A remoting session to a node. It keeps its variables between commands, and breaks when the node stops or restarts.
using System;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

public class NodeSession
{
    private readonly DateTime boot;
    private bool isClosed;

    public NodeSession(string computerName, string node)
    {
        (ComputerName, Node) = (computerName, node);
        boot = Mirror.Machines.Get(node).LastBoot;
        Scope.SessionState.PSVariable.Set("WhatIfPreference", false);
        Scope.SessionState.PSVariable.Set("ErrorActionPreference", ActionPreference.Continue);
    }

    public string ComputerName { get; }
    public string Node { get; }
    [Hidden] public PSModuleInfo Scope { get; } = new(true);
    public string State => isClosed ? "Closed" : Machine.Answering(Node) != null && Mirror.Machines.Get(Node).LastBoot == boot ? "Opened" : "Broken";

    public void Close() => isClosed = true;

    /// Gives the caller a result that is marked with the computer that it came from.
    public void WriteResult(PSCmdlet caller, PSObject result)
    {
        // A mark on a shared object, such as the boxed $true, would show up everywhere.
        if (result?.BaseObject is string or ValueType) result = new PSObject(result.BaseObject).Copy();
        result?.Properties.Add(new PSNoteProperty("PSComputerName", ComputerName));
        caller.WriteObject(result);
    }
}
