// The cmdlets that list objects.
using System;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

[Cmdlet("Get", "Cluster"), OutputType(typeof(Cluster))]
public class GetClusterCommand : SimulatedCmdlet
{
    [Parameter] public string ClusterSet { get; set; }
    [Parameter(Position = 0), ValidateNotNullOrEmpty] public string Name { get; set; }
    [Parameter, ValidateNotNullOrEmpty] public string Domain { get; set; }
    protected override void Run()
    {
        ClusterCmdlet.Reach(Name);
        WriteObject(Mirror.Cluster);
    }
}

[Cmdlet("Get", "ClusterNode"), OutputType(typeof(ClusterNode))]
public class GetClusterNodeCommand : GetCmdlet { protected override void Run() { Write(Mirror.Nodes, Name, Mirror.Nodes, false); } }

[Cmdlet("Get", "ClusterGroup"), OutputType(typeof(ClusterGroup))]
public class GetClusterGroupCommand : GetCmdlet
{
    [Parameter(ValueFromPipelineByPropertyName = true)] public Guid VMId { get; set; }
    protected override void Run()
    {
        if (VMId != Guid.Empty) throw new Refusal("No virtual machine has the id " + VMId + ".", "PSArgument", ErrorCategory.InvalidArgument);
        if (Input is ClusterResource member) { WriteObject(member.OwnerGroup); return; }
        var node = Input as ClusterNode;
        Write(node == null ? Mirror.Groups : Mirror.Groups.Where(g => g.OwnerNode == node), Name, Mirror.Groups, node != null);
    }
}

[Cmdlet("Get", "ClusterResource"), OutputType(typeof(ClusterResource))]
public class GetResourceCommand : GetCmdlet
{
    [Parameter(ValueFromPipelineByPropertyName = true)] public Guid VMId { get; set; }
    protected override void Run()
    {
        IEnumerable<ClusterResource> from = Mirror.Resources;
        if (Input is ClusterGroup group) from = group.Members.ToArray();
        else if (Input is ClusterNode node) from = Mirror.Groups.Where(g => g.OwnerNode == node).SelectMany(g => g.Members).ToArray();
        else if (Input is ClusterResource resource) from = new[] { resource };
        Write(from, Name, Mirror.Resources, from != Mirror.Resources);
    }
}

[Cmdlet("Get", "ClusterResourceType"), OutputType(typeof(ClusterResourceType))]
public class GetClusterResourceTypeCommand : GetCmdlet { protected override void Run() { Write(Mirror.Types, Name, Mirror.Types, false); } }

[Cmdlet("Get", "ClusterNetwork"), OutputType(typeof(ClusterNetwork))]
public class GetClusterNetworkCommand : GetCmdlet { protected override void Run() { Write(Mirror.Networks, Name, Mirror.Networks, false); } }

[Cmdlet("Get", "ClusterSharedVolume"), OutputType(typeof(ClusterSharedVolume))]
public class GetClusterSharedVolumeCommand : GetCmdlet { protected override void Run() { Write(Mirror.SharedVolumes, Name, Mirror.SharedVolumes, false); } }

[Cmdlet("Get", "ClusterNetworkInterface"), OutputType(typeof(ClusterNetworkInterface))]
public class GetClusterNetworkInterfaceCommand : GetCmdlet
{
    [Parameter] public StringCollection Node { get; set; }
    [Parameter] public StringCollection Network { get; set; }
    private static bool In(StringCollection names, string name) { return names == null || names.Cast<string>().Contains(name, StringComparer.OrdinalIgnoreCase); }
    protected override void Run()
    {
        var node = Input as ClusterNode; var network = Input as ClusterNetwork;
        var from = Mirror.Interfaces.Where(i => (node == null || i.Node == node.Name) && (network == null || i.Network == network) && In(Node, i.Node) && In(Network, i.Network.Name));
        Write(from, Name, Mirror.Interfaces, node != null || network != null);
    }
}
