// The cmdlets for resources.
using System;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

public abstract class ResourceCmdlet : PipedCmdlet
{
    [Parameter(Position = 0), ValidateNotNullOrEmpty] public string Name { get; set; }
    protected ClusterResource Target { get { return Input as ClusterResource ?? Mirror.Resources.Get(Name); } }
}

[Cmdlet("Start", "ClusterResource"), OutputType(typeof(ClusterSharedVolume), typeof(ClusterResource))]
public class StartClusterResourceCommand : ResourceCmdlet
{
    [Parameter] public SwitchParameter IgnoreLocked { get; set; }
    [Parameter] public SwitchParameter ChooseBestNode { get; set; }
    [Parameter] public SwitchParameter IgnoreAffinityRule { get; set; }
    [Parameter] public string Reason { get; set; }
    [Parameter] public int Wait { get; set; }
    protected override void Run()
    {
        ClusterObject target = Input is ClusterSharedVolume volume ? volume : Target;
        Session.Ask("start-resource", new { name = target.ObjectName, wait = Limit(Wait) });
        var state = target is ClusterSharedVolume started ? started.State : Target.State;
        if (Limit(Wait) == ToTheEnd ? state != ClusterResourceState.Online : state == ClusterResourceState.Failed)
            throw new Refusal($"The resource '{target.ObjectName}' did not come online: it is {state}. Get-WinEvent -LogName System says why.");
        WriteObject(target);
    }
}

[Cmdlet("Stop", "ClusterResource"), OutputType(typeof(ClusterSharedVolume), typeof(ClusterResource))]
public class StopClusterResourceCommand : ResourceCmdlet
{
    [Parameter] public SwitchParameter IgnoreLocked { get; set; }
    [Parameter] public string Reason { get; set; }
    [Parameter] public int Wait { get; set; }
    protected override void Run()
    {
        Session.Ask("stop-resource", new { name = Target.Name, wait = Limit(Wait) });
        WriteObject(Target);
    }
}

[Cmdlet("Add", "ClusterResource"), OutputType(typeof(ClusterResource))]
public class AddClusterResourceCommand : PipedCmdlet
{
    [Parameter(Mandatory = true, Position = 0), ValidateNotNullOrEmpty] public string Name { get; set; }
    [Parameter(Position = 1), ValidateNotNullOrEmpty] public string Group { get; set; }
    [Parameter(Mandatory = true, Position = 2), ValidateNotNullOrEmpty, Alias("ResType", "Type")] public string ResourceType { get; set; }
    [Parameter] public SwitchParameter SeparateMonitor { get; set; }
    protected override void Run()
    {
        var resource = AddResource(Name, (Input as ClusterGroup)?.Name ?? GroupName(Group), ResourceType);
        if (SeparateMonitor) resource.SeparateMonitor = true;
        WriteObject(resource);
    }
}

[Cmdlet("Remove", "ClusterResource", SupportsShouldProcess = true, ConfirmImpact = ConfirmImpact.Medium)]
public class RemoveClusterResourceCommand : GetCmdlet
{
    [Parameter] public string Reason { get; set; }
    [Parameter] public SwitchParameter Force { get; set; }
    protected override void Run()
    {
        foreach (var resource in Chosen(Mirror.Resources, Name) ?? throw new Refusal("Name a resource."))
            if (Agreed(resource.Name, Force)) Session.Ask("remove-resource", new { name = resource.Name });
    }
}

[Cmdlet("Move", "ClusterResource"), OutputType(typeof(ClusterResource))]
public class MoveClusterResourceCommand : ResourceCmdlet
{
    [Parameter(Position = 1), ValidateNotNullOrEmpty] public string Group { get; set; }
    protected override void Run()
    {
        Session.Ask("move-resource", new { name = Target.Name, role = GroupName(Group) });
        WriteObject(Target);
    }
}

[Cmdlet("Test", "ClusterResourceFailure"), OutputType(typeof(ClusterResource))]
public class TestClusterResourceFailureCommand : ResourceCmdlet
{
    protected override void Run()
    {
        Session.Ask("fail", new { name = Target.Name });
        WriteObject(Target);
    }
}

[Cmdlet("Suspend", "ClusterResource", SupportsShouldProcess = true), OutputType(typeof(ClusterResource))]
public class SuspendClusterResourceCommand : ResourceCmdlet
{
    [Parameter] public string VolumeName { get; set; }
    [Parameter] public SwitchParameter RedirectedAccess { get; set; }
    [Parameter] public SwitchParameter Force { get; set; }
    protected override void Run()
    {
        if (!ShouldProcess(Target.Name)) return;
        Target.MaintenanceMode = true;
        WriteObject(Target);
    }
}

[Cmdlet("Resume", "ClusterResource"), OutputType(typeof(ClusterResource))]
public class ResumeClusterResourceCommand : ResourceCmdlet
{
    [Parameter] public string VolumeName { get; set; }
    protected override void Run()
    {
        Target.MaintenanceMode = false;
        WriteObject(Target);
    }
}

[Cmdlet("Get", "ClusterAvailableDisk"), OutputType(typeof(ClusterDiskInfo))]
public class GetClusterAvailableDiskCommand : PipedCmdlet
{
    [Parameter] public PSObject Disk { get; set; }
    [Parameter] public SwitchParameter All { get; set; }
    protected override void Run()
    {
        WriteAll(Mirror.AvailableDisks);
    }
}

[Cmdlet("Add", "ClusterDisk"), OutputType(typeof(ClusterResource))]
public class AddClusterDiskCommand : PipedCmdlet
{
    protected override void Run()
    {
        var disk = Input as ClusterDiskInfo ?? throw new Refusal("Pipe a disk of Get-ClusterAvailableDisk into this cmdlet.");
        var resource = AddResource(disk.Name, AvailableStorage, "Physical Disk");
        Session.Ask("start-resource", new { name = resource.Name, wait = ToTheEnd });
        WriteObject(resource);
    }
}
