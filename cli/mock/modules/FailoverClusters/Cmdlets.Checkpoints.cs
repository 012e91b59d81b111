// The cmdlets for checkpoints.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

public abstract class CheckpointCmdlet : PipedCmdlet
{
    internal static ClusterRegistryCheckpoint Shown(ClusterResource resource, string key) => new() { Values = { ["Resource"] = resource, ["Name"] = key } };

    internal IEnumerable<ClusterRegistryCheckpoint> Matching(IEnumerable resources, string pattern) => (Chosen(Mirror.Resources, resources) ?? Mirror.Resources)
        .SelectMany(resource => resource.Checkpoints.Where(key => IsMatch(pattern ?? "*", key)).Select(key => Shown(resource, key)));
}

[Cmdlet("Get", "ClusterCheckpoint"), OutputType(typeof(ClusterRegistryCheckpoint), typeof(ClusterCryptoCheckpoint))]
public class GetClusterCheckpointCommand : CheckpointCmdlet
{
    [Parameter(Position = 0), ValidateNotNullOrEmpty] public StringCollection ResourceName { get; set; }
    [Parameter] public string CheckpointName { get; set; }
    [Parameter] public SwitchParameter RegistryCheckpoint { get; set; }
    [Parameter] public SwitchParameter CryptoCheckpoint { get; set; }
    protected override void Run()
    {
        if (RegistryCheckpoint || !CryptoCheckpoint) WriteAll(Matching(ResourceName, CheckpointName));
    }
}

[Cmdlet("Add", "ClusterCheckpoint"), OutputType(typeof(ClusterRegistryCheckpoint), typeof(ClusterCryptoCheckpoint))]
public class AddClusterCheckpointCommand : CheckpointCmdlet
{
    [Parameter(Position = 0), ValidateNotNullOrEmpty] public string ResourceName { get; set; }
    [Parameter] public string CryptoCheckpointName { get; set; }
    [Parameter] public string CryptoCheckpointType { get; set; }
    [Parameter] public string CryptoCheckpointKey { get; set; }
    [Parameter] public string RegistryCheckpoint { get; set; }
    protected override void Run()
    {
        var resource = Input as ClusterResource ?? Mirror.Resources.Get(ResourceName);
        if (string.IsNullOrEmpty(RegistryCheckpoint)) throw new Refusal("Only registry checkpoints are simulated.");
        Session.Ask("add-checkpoint", new { name = resource.Name, key = RegistryCheckpoint });
        WriteObject(Shown(resource, RegistryCheckpoint));
    }
}

[Cmdlet("Remove", "ClusterCheckpoint", SupportsShouldProcess = true, ConfirmImpact = ConfirmImpact.Medium)]
public class RemoveClusterCheckpointCommand : CheckpointCmdlet
{
    [Parameter(Position = 0), ValidateNotNullOrEmpty] public string ResourceName { get; set; }
    [Parameter] public SwitchParameter Force { get; set; }
    [Parameter] public string CheckpointName { get; set; }
    [Parameter] public SwitchParameter RegistryCheckpoint { get; set; }
    [Parameter] public SwitchParameter CryptoCheckpoint { get; set; }
    protected override void Run()
    {
        if (CryptoCheckpoint && !RegistryCheckpoint) return;
        foreach (var one in Input is ClusterRegistryCheckpoint given ? [given] : Matching(ResourceName == null ? null : new[] { ResourceName }, CheckpointName))
            if (Agreed(one.Name, Force)) Session.Ask("remove-checkpoint", new { name = one.Resource.Name, key = one.Name });
    }
}
