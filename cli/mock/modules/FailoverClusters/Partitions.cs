// The partitions of the clustered disks that are online on a node. PowerShell has these cmdlets only on Windows.
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

public record Partition(char DriveLetter)
{
    public string[] AccessPaths => [$@"{DriveLetter}:\"];
}

[Cmdlet("Get", "Partition")]
public class GetPartitionCommand : SimulatedCmdlet
{
    [Parameter] public char[] DriveLetter { get; set; }

    protected override void Run()
    {
        string all = Machine.Local.Values.Text("Drives");
        foreach (char letter in DriveLetter?.Select(char.ToUpperInvariant) ?? all)
        {
            if (all.Contains(letter)) WriteObject(new Partition(letter));
            else Write(new Refusal($"No partition has the drive letter {letter}.", "CmdletizationQuery_NotFound_DriveLetter", ErrorCategory.ObjectNotFound));
        }
    }
}

[Cmdlet("Set", "Partition", SupportsShouldProcess = true)]
public class SetPartitionCommand : SimulatedCmdlet
{
    [Parameter(Mandatory = true, ValueFromPipelineByPropertyName = true)] public char DriveLetter { get; set; }
    [Parameter(Mandatory = true), ValidatePattern("[C-Z]")] public char NewDriveLetter { get; set; }

    protected override void Run()
    {
        if (ShouldProcess($"{DriveLetter}:")) Session.Ask("drive-letter", new { path = $"{DriveLetter}:", text = $"{char.ToUpperInvariant(NewDriveLetter)}:" });
    }
}
