// The cmdlets for quorum.
using System;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

[Cmdlet("Get", "ClusterQuorum"), OutputType(typeof(ClusterQuorumSettings))]
public class GetClusterQuorumCommand : PipedCmdlet { [Parameter(Position = 0), ValidateNotNullOrEmpty] public override string Cluster { get; set; } protected override void Run() { WriteObject(Mirror.Quorum); } }

[Cmdlet("Set", "ClusterQuorum"), OutputType(typeof(ClusterQuorumSettings))]
public class SetClusterQuorumCommand : PipedCmdlet
{
    [Parameter] public string SASToken { get; set; }
    [Parameter] public string ContainerName { get; set; }
    [Parameter] public PSCredential Credential { get; set; }
    [Parameter] public string DiskOnly { get; set; }
    [Parameter, Alias("NodeMajority")] public SwitchParameter NoWitness { get; set; }
    [Parameter, Alias("NodeAndDiskMajority")] public string DiskWitness { get; set; }
    [Parameter, Alias("NodeAndFileShareMajority")] public string FileShareWitness { get; set; }
    [Parameter] public SwitchParameter CloudWitness { get; set; }
    [Parameter] public string AccountName { get; set; }
    [Parameter] public string Endpoint { get; set; }
    [Parameter] public string AccessKey { get; set; }
    protected override void Run()
    {
        var (how, name) = DiskOnly != null ? ("disk-only", Mirror.Resources.Get(DiskOnly).Name)
            : DiskWitness != null ? ("disk", Mirror.Resources.Get(DiskWitness).Name)
            : FileShareWitness != null ? ("share", FileShareWitness)
            : CloudWitness ? ("cloud", "")
            : NoWitness ? ("none", "") : throw new Refusal("Name a witness, or use -NoWitness.");
        Session.Ask("witness", new { how, name, wait = ToTheEnd });
        if (CloudWitness) Mirror.Quorum.QuorumResource.Store("AccountName", AccountName, true);
        WriteObject(Mirror.Quorum);
    }
}
