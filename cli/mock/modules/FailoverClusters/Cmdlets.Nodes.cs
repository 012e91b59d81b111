// The cmdlets for nodes.
using System;
using System.Collections.Generic;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

public abstract class NodeCmdlet : GetCmdlet
{
    protected IEnumerable<ClusterNode> Targets => Chosen(Mirror.Nodes, Name) ?? [Mirror.Nodes.Get(Session.Node)];
}

[Cmdlet("Suspend", "ClusterNode", SupportsShouldProcess = true, ConfirmImpact = ConfirmImpact.Medium), OutputType(typeof(ClusterNode))]
public class SuspendClusterNodeCommand : NodeCmdlet
{
    [Parameter] public SwitchParameter RetryDrainOnFailure { get; set; }
    [Parameter] public SwitchParameter AvoidPlacement { get; set; }
    [Parameter] public string Reason { get; set; }
    [Parameter] public SwitchParameter Drain { get; set; }
    [Parameter] public SwitchParameter ForceDrain { get; set; }
    [Parameter] public SwitchParameter Wait { get; set; }
    [Parameter(Position = 1), ValidateNotNullOrEmpty] public string TargetNode { get; set; }
    protected override void Run()
    {
        foreach (var node in Targets)
        {
            if (!ShouldProcess(node.Name)) continue;
            Session.Ask(Drain || ForceDrain ? "drain" : "pause", new { name = node.Name, to = TargetNode, how = ForceDrain ? "force" : "", wait = Wait ? ToTheEnd : 0 });
            if (Wait && node.DrainStatus == ClusterNodeDrainStatus.Failed) throw new Refusal($"The node '{node.Name}' is paused, but not every role could move.");
            WriteObject(node);
        }
    }
}

[Cmdlet("Resume", "ClusterNode"), OutputType(typeof(ClusterNode))]
public class ResumeClusterNodeCommand : NodeCmdlet
{
    [Parameter] public SwitchParameter FailbackStorage { get; set; }
    [Parameter] public SwitchParameter FailbackVMs { get; set; }
    [Parameter] public SwitchParameter FailbackPinnedVMsOnly { get; set; }
    [Parameter] public string Reason { get; set; }
    [Parameter(Position = 1)] public ResumeClusterNodeFailbackType Failback { get; set; }
    protected override void Run()
    {
        foreach (var node in Targets)
        {
            if (node.State != ClusterNodeState.Up) Session.Ask("resume", new { name = node.Name, how = Failback.ToString(), wait = ToTheEnd });
            WriteObject(node);
        }
    }
}

[Cmdlet("Start", "ClusterNode"), OutputType(typeof(ClusterNode))]
public class StartClusterNodeCommand : NodeCmdlet
{
    protected override bool NeedsRunningCluster => false;
    [Parameter, Alias("fq", "FixQuorum")] public SwitchParameter ForceQuorum { get; set; }
    [Parameter, Alias("cq")] public SwitchParameter ClearQuarantine { get; set; }
    [Parameter, Alias("ips")] public SwitchParameter IgnorePersistentState { get; set; }
    [Parameter, Alias("pq")] public SwitchParameter PreventQuorum { get; set; }
    [Parameter] public int Wait { get; set; }
    protected override void Run()
    {
        string how = ForceQuorum ? "force-quorum" : PreventQuorum ? "prevent-quorum" : ClearQuarantine ? "clear-quarantine" : "";
        foreach (var node in Targets)
        {
            Session.Ask("start-node", new { name = node.Name, how, wait = Limit(Wait) });
            WriteObject(node);
        }
    }
}

[Cmdlet("Stop", "ClusterNode", SupportsShouldProcess = true, ConfirmImpact = ConfirmImpact.Medium), OutputType(typeof(ClusterNode))]
public class StopClusterNodeCommand : NodeCmdlet
{
    [Parameter] public int Wait { get; set; }
    protected override void Run()
    {
        foreach (var node in Targets)
        {
            if (!ShouldProcess(node.Name)) continue;
            Session.Ask("stop-node", new { name = node.Name, wait = Limit(Wait) });
            WriteObject(node);
        }
    }
}

[Cmdlet("Add", "ClusterNode"), OutputType(typeof(ClusterNode))]
public class AddClusterNodeCommand : GetCmdlet
{
    [Parameter] public SwitchParameter NoStorage { get; set; }
    [Parameter] public NodeType Type { get; set; }
    protected override void Run()
    {
        foreach (string name in Name ?? [Session.Node])
        {
            Session.Ask("add-node", new { name, wait = ToTheEnd });
            WriteObject(Mirror.Nodes.Get(name));
        }
    }
}

[Cmdlet("Remove", "ClusterNode", SupportsShouldProcess = true)]
public class RemoveClusterNodeCommand : NodeCmdlet
{
    [Parameter] public SwitchParameter Force { get; set; }
    [Parameter] public int Wait { get; set; }
    [Parameter] public SwitchParameter IgnoreStorageConnectivityLoss { get; set; }
    [Parameter] public SwitchParameter CleanupDisks { get; set; }
    [Parameter] public string Reason { get; set; }
    protected override void Run()
    {
        foreach (var node in Targets)
            if (Agreed(node.Name, Force)) Session.Ask("remove-node", new { name = node.Name, wait = Limit(Wait) });
    }
}

[Cmdlet("Update", "ClusterFunctionalLevel"), OutputType(typeof(Cluster))]
public class UpdateClusterFunctionalLevelCommand : PipedCmdlet
{
    [Parameter] public SwitchParameter Force { get; set; }
    [Parameter] public SwitchParameter WhatIf { get; set; }
    protected override void Run()
    {
        if (WhatIf || !Force && !ShouldContinue("This cannot be undone. Continue?", MyInvocation.MyCommand.Name)) return;
        Session.Ask("upgrade", new { how = "level" });
        WriteObject(Mirror.Cluster);
    }
}
