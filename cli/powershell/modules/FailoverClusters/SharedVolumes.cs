// The folders of a Cluster Shared Volume.
using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

public partial class ClusterSharedVolume
{
    private List<ClusterSharedVolumeInfo> Volumes() =>
        Values.Texts("Folders").Select(one => new ClusterSharedVolumeInfo { Values = { ["Root"] = one } }).ToList();
}

public partial class ClusterSharedVolumeInfo
{
    public string FriendlyVolumeName => Values.Text("Root");
}
