// The cmdlets for groups.
using System;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

public abstract class GroupCmdlet : PipedCmdlet
{
    [Parameter(Position = 0), ValidateNotNullOrEmpty] public string Name { get; set; }
    [Parameter] public SwitchParameter IgnoreLocked { get; set; }
    [Parameter] public int Wait { get; set; }
    protected ClusterGroup Target { get { return Input as ClusterGroup ?? Mirror.Groups.Get(Name); } }
}

[Cmdlet("Move", "ClusterGroup"), OutputType(typeof(ClusterGroup))]
public class MoveClusterGroupCommand : GroupCmdlet
{
    [Parameter(Position = 1), ValidateNotNullOrEmpty] public string Node { get; set; }
    [Parameter] public SwitchParameter IgnoreAffinityRule { get; set; }
    [Parameter] public string Reason { get; set; }
    protected override void Run()
    {
        string to = Node == null ? null : Mirror.Nodes.Get(Node).Name;
        Session.Ask("move", new { name = Target.Name, to, wait = Limit(Wait) });
        bool wentElsewhere = to != null && Target.OwnerNode.Name != to && Limit(Wait) == ToTheEnd;
        if (wentElsewhere || Target.State == ClusterGroupState.Failed) throw new Refusal($"The role '{Target.Name}' is {Target.State} on {Target.OwnerNode}: a resource failed.");
        WriteObject(Target);
    }
}

[Cmdlet("Start", "ClusterGroup"), OutputType(typeof(ClusterGroup))]
public class StartClusterGroupCommand : GroupCmdlet
{
    [Parameter] public SwitchParameter ChooseBestNode { get; set; }
    [Parameter] public SwitchParameter IgnoreAffinityRule { get; set; }
    [Parameter] public string Reason { get; set; }
    protected override void Run()
    {
        Session.Ask("start-role", new { name = Target.Name, wait = Limit(Wait) });
        if (Target.State == ClusterGroupState.Failed) throw new Refusal($"The role '{Target.Name}' did not come online: a resource failed.");
        WriteObject(Target);
    }
}

[Cmdlet("Stop", "ClusterGroup"), OutputType(typeof(ClusterGroup))]
public class StopClusterGroupCommand : GroupCmdlet
{
    [Parameter] public string Reason { get; set; }
    protected override void Run()
    {
        Session.Ask("stop-role", new { name = Target.Name, wait = Limit(Wait) });
        WriteObject(Target);
    }
}

[Cmdlet("Add", "ClusterGroup"), OutputType(typeof(ClusterGroup))]
public class AddClusterGroupCommand : PipedCmdlet
{
    [Parameter(Mandatory = true, Position = 0), ValidateNotNullOrEmpty] public StringCollection Name { get; set; }
    [Parameter(Position = 1)] public GroupType GroupType { get; set; } = GroupType.Unknown;
    protected override void Run()
    {
        foreach (string name in Name) WriteObject(AddGroup(name, GroupType));
    }
}

[Cmdlet("Remove", "ClusterGroup", SupportsShouldProcess = true, ConfirmImpact = ConfirmImpact.Medium)]
public class RemoveClusterGroupCommand : GetCmdlet
{
    [Parameter(ValueFromPipelineByPropertyName = true)] public Guid VMId { get; set; }
    [Parameter] public SwitchParameter Force { get; set; }
    [Parameter] public SwitchParameter RemoveResources { get; set; }
    [Parameter] public string Reason { get; set; }
    protected override void Run()
    {
        foreach (var group in Chosen(Mirror.Groups, Name) ?? throw new Refusal("Name a group."))
        {
            if (!Agreed(group.Name, Force)) continue;
            if (group.IsCoreGroup) throw new Refusal($"The group '{group.Name}' is a core group.");
            if (group.Members.Length > 0 && !RemoveResources) throw new Refusal($"The group '{group.Name}' holds resources. Please use -RemoveResources.");
            foreach (var resource in group.Members) Session.Ask("remove-resource", new { name = resource.Name });
            Session.Ask("remove-role", new { name = group.Name });
        }
    }
}

/// A role as its wizard makes it: addresses, a name that depends on them, disks, and what runs on all these.
public abstract class RoleWizardCmdlet : PipedCmdlet
{
    [Parameter(Position = 0), ValidateNotNullOrEmpty] public string Name { get; set; }
    [Parameter] public StringCollection CheckpointKey { get; set; } = [];
    [Parameter] public StringCollection Storage { get; set; } = [];
    [Parameter] public StringCollection StaticAddress { get; set; } = [];
    [Parameter] public StringCollection IgnoreNetwork { get; set; }
    [Parameter] public int Wait { get; set; }

    protected void Build(GroupType kind, string title, string type, string parameter, string value)
    {
        var disks = Storage.Cast<string>().Select(Mirror.Resources.Get).ToArray();
        var group = AddGroup(Name ?? title, kind);
        foreach (var disk in disks) Session.Ask("move-resource", new { name = disk.Name, role = group.Name });
        var access = Add(group.Name, "Network Name", "DnsName", group.Name);
        access.Providers = [StaticAddress.Cast<string>().DefaultIfEmpty("").Select(address =>
            Add($"IP Address {(address == "" ? group.Name : address)}", "IP Address", "Address", address)).ToArray()];
        var main = Add($"{title} {type.Split(' ')[1]}", type, parameter, value);
        main.Providers = disks.Prepend(access).Select(provider => new[] { provider });
        foreach (string key in CheckpointKey) Session.Ask("add-checkpoint", new { name = main.Name, key });
        Session.Ask("start-role", new { name = group.Name, wait = Limit(Wait) });
        WriteObject(group);

        ClusterResource Add(string name, string type, string parameter, string value)
        {
            var resource = AddResource(name, group.Name, type);
            resource.Store(parameter, value, true);
            return resource;
        }
    }
}

[Cmdlet("Add", "ClusterGenericServiceRole"), OutputType(typeof(ClusterGroup))]
public class AddClusterGenericServiceRoleCommand : RoleWizardCmdlet
{
    [Parameter(Mandatory = true)] public string ServiceName { get; set; }
    protected override void Run()
    {
        Build(GroupType.GenericService, ServiceName, "Generic Service", "ServiceName", ServiceName);
    }
}

[Cmdlet("Add", "ClusterGenericApplicationRole"), OutputType(typeof(ClusterGroup))]
public class AddClusterGenericApplicationRoleCommand : RoleWizardCmdlet
{
    [Parameter(Mandatory = true)] public string CommandLine { get; set; }
    [Parameter] public string Parameters { get; set; }
    protected override void Run()
    {
        Build(GroupType.GenericApplication, Machine.ProgramOf(CommandLine).Split('.')[0], "Generic Application", "CommandLine", $"{CommandLine} {Parameters}".Trim());
    }
}
