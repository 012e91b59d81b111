// The cmdlets for owners.
using System;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

public abstract class OwnerCmdlet : PipedCmdlet
{
    [Parameter, ValidateNotNullOrEmpty, Alias("Res")] public virtual string Resource { get; set; }
    [Parameter, ValidateNotNullOrEmpty] public string Group { get; set; }
    protected ClusterObject Target
    {
        get
        {
            if (Input is ClusterGroup or ClusterResource or ClusterSharedVolume) return (ClusterObject)Input;
            if (Group != null) return Mirror.Groups.Get(Group);
            if (Resource != null) return Mirror.Resources.Get(Resource);
            throw new Refusal("Name a group or a resource.");
        }
    }
}

[Cmdlet("Get", "ClusterOwnerNode"), OutputType(typeof(ClusterOwnerNodeList))]
public class GetClusterOwnerNodeCommand : OwnerCmdlet
{
    [Parameter, ValidateNotNullOrEmpty, Alias("ResType")] public string ResourceType { get; set; }
    protected override void Run()
    {
        var of = Input as ClusterResourceType ?? (ResourceType != null ? Mirror.Types.Get(ResourceType) : Target);
        var nodes = of is ClusterResourceType ? Mirror.Nodes : of.Values.Texts("Owners").Select(Mirror.Nodes.Get);
        WriteObject(new ClusterOwnerNodeList { Values = { ["ClusterObject"] = of, ["OwnerNodes"] = nodes.ToList() } });
    }
}

[Cmdlet("Set", "ClusterOwnerNode")]
public class SetClusterOwnerNodeCommand : OwnerCmdlet
{
    [Parameter(Mandatory = true, ValueFromRemainingArguments = true), ValidateNotNull, AllowEmptyString] public StringCollection Owners { get; set; }
    protected override void Run()
    {
        var nodes = Owners.Cast<string>().Where(name => name != "").Select(name => Mirror.Nodes.Get(name).Name).Distinct().ToArray();
        Session.Ask(Target is ClusterGroup ? "preferred-owners" : "possible-owners", new { name = Target.ObjectName, nodes });
    }
}
