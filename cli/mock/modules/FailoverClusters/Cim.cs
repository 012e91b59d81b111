// Get-CimInstance for the classes of root\MSCluster and the few of root\cimv2 that cluster scripts ask for.
// The type CimInstance exists on Linux, but cannot be made there: an instance is a PSObject with its type names.
using System;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell;

internal static class Wmi
{
    // Documented properties that the cmdlets' objects do not have (learn.microsoft.com/previous-versions/windows/desktop/cluswmi).
    private static readonly Dictionary<string, string[]> further = new Dictionary<string, string[]>
    {
        { "MSCluster_Resource", "Caption InstallDate Status Flags CryptoCheckpoints InternalState ResourceClass Subclass QuorumCapable LocalQuorumCapable DeleteRequiresAllNodes IsClusterSharedVolume RequiredDependencyTypes RequiredDependencyClasses".Split(' ') },
        { "MSCluster_ResourceGroup", "Caption InstallDate Status Flags Characteristics InternalState PrivateProperties CCFEpoch".Split(' ') },
        { "MSCluster_Node", "Caption CreationClassName InitialLoadInfo InstallDate LastLoadInfo NameFormat OtherIdentifyingInfo IdentifyingDescriptions Dedicated PowerManagementCapabilities PowerManagementSupported PowerState PrimaryOwnerContact PrimaryOwnerName ResetCapability Roles Status Flags Characteristics FaultDomainId PrivateProperties".Split(' ') },
        { "MSCluster_Network", "Caption InstallDate Status Flags Characteristics PrivateProperties".Split(' ') },
    };

    private static ClusterNode Local => Mirror.Nodes.Get(Session.Node);

    public static IEnumerable<PSObject> Instances(string space, string name)
    {
        switch (name.ToLowerInvariant())
        {
            case "mscluster_cluster":
                return new[] { Make(space, "MSCluster_Cluster", Of(Mirror.Cluster), "Fqdn", $"{Mirror.Cluster.Name}.{Mirror.Cluster.Domain}".TrimEnd('.'),
                    "QuorumType", Mirror.Quorum.QuorumType.ToString(), "QuorumTypeValue", (uint)Mirror.Quorum.QuorumType, "QuorumPath", "" + Mirror.Quorum.QuorumResource) };
            case "mscluster_node":
                return Mirror.Nodes.Select(n => Make(space, "MSCluster_Node", Of(n), "NodeDrainStatus", (uint)n.DrainStatus,
                    "NodeDrainTarget", null));
            case "mscluster_network": return Mirror.Networks.Select(n => Make(space, "MSCluster_Network", Of(n)));
            case "mscluster_networkinterface": return Mirror.Interfaces.Select(n => Make(space, "MSCluster_NetworkInterface", Of(n)));
            case "mscluster_resourcetype": return Mirror.Types.Select(t => Make(space, "MSCluster_ResourceType", Of(t)));
            case "mscluster_resourcegroup": return Mirror.Groups.Select(g => Make(space, "MSCluster_ResourceGroup", Of(g), "IsCore", g.IsCoreGroup));
            case "mscluster_resource":
                return Mirror.Resources.Select(r =>
                {
                    var parameters = new PSObject();
                    foreach (var parameter in r.Parameters) parameters.Properties.Add(new PSNoteProperty(parameter.Name, parameter.Value), true);
                    return Make(space, "MSCluster_Resource", Of(r), "Type", r.Type, "CoreResource", r.IsCoreResource, "RegistryCheckpoints", r.Checkpoints, "PrivateProperties", parameters);
                });
            case "mscluster_diskpartition": return Mirror.Resources.SelectMany(Partitions);
            case "mscluster_disk": case "mscluster_availabledisk": case "mscluster_clustersharedvolume": return new PSObject[0];
            case "win32_computersystem":
                return new[] { Make(space, "Win32_ComputerSystem", null, "Name", Session.Node, "DNSHostName", Session.Node,
                    "Domain", Mirror.Cluster.Domain, "PartOfDomain", true) };
            case "win32_systemenclosure":
                return new[] { Make(space, "Win32_SystemEnclosure", null,
                    "SMBIOSAssetTag", Machine.Local.Platform == "azure" ? "7783-7084-3265-9085-8269-3286-77" : "") };
            case "win32_bios":
                return new[] { Make(space, "Win32_BIOS", null, "SMBIOSBIOSVersion", "1.0",
                    "Manufacturer", Machine.Local.Platform == "aws" ? "Amazon EC2" : "Microsoft Corporation") };
            case "win32_operatingsystem":
                return new[] { Make(space, "Win32_OperatingSystem", null, "Caption", "Microsoft Windows Server",
                    "CSName", Session.Node, "BuildNumber", $"{Local.BuildNumber}", "Version", $"{Local.MajorVersion}.{Local.MinorVersion}.{Local.BuildNumber}",
                    "LastBootUpTime", Machine.Local.LastBoot, "OSArchitecture", "64-bit") };
            case "win32_processor":
                return new[] { Make(space, "Win32_Processor", null, "DeviceID", "CPU0", "Name", "CPU0", "NumberOfCores", 1u,
                    "LoadPercentage", (ushort)0) };
            case "win32_volume":
                return NodeDisk.Local.Volumes.Select(root => Make(space, "Win32_Volume", null, "Name", $@"{root}\", "FreeSpace", (ulong)NodeDisk.FreeBytes));
            case "win32_service":
                return NodeService.All().Select(s => Make(space, "Win32_Service", null, "Name", s.Name, "DisplayName", s.DisplayName,
                    "State", s.Status.ToString(), "Started", s.Status == ServiceStatus.Running, "StartMode", s.StartType == ServiceStart.Automatic ? "Auto" : s.StartType.ToString(),
                    "StartName", s.UserName, "ExitCode", 0u, "PathName", s.BinaryPathName));
            case "win32_process":
                return Machine.Processes().Select(p => Make(space, "Win32_Process", null, "Name", Machine.ProgramOf(p.CommandLine),
                    "ProcessId", (uint)p.Id, "ParentProcessId", (uint)p.Parent, "CreationDate", p.StartTime, "CommandLine", p.CommandLine));
            default: throw new Refusal("Invalid class '" + name + "' in namespace '" + space + "'", "HRESULT 0x80041010", ErrorCategory.MetadataError);
        }
    }

    /// A partition that is mounted in a folder has no letter as its path.
    internal static IEnumerable<PSObject> Partitions(ClusterResource disk) => disk.Values.Each("Partitions").Select(one =>
    {
        string root = one.Text("Root");
        return Make("root/MSCluster", "MSCluster_DiskPartition", null, "Path", root.Length == 2 ? root : $@"\\?\Volume{{{disk.Id}}}",
            "MountPoints", new[] { root }, "FileSystem", one["FileSystem"], "TotalSize", one["TotalSize"]);
    });

    private static IEnumerable<KeyValuePair<string, object>> Of(ClusterObject from) { return from.GetType().GetProperties().Where(p => p.Name != "Cluster" && p.Name != "ResourceType").Select(p => new KeyValuePair<string, object>(p.Name, Plain(p.Name, p.GetValue(from)))); }

    /// The provider answers with names and numbers, not with objects and enumerations.
    private static object Plain(string name, object value)
    {
        if (name == "PersistentState") return Convert.ToBoolean(value);
        if (value is Enum) return value.GetType().GetEnumUnderlyingType() == typeof(ulong) ? Convert.ToUInt64(value) : (object)unchecked((uint)Convert.ToInt64(value));
        if (value is ClusterObject) return value.ToString();
        return value is StringCollection list ? list.Cast<string>().ToArray() : value;
    }

    private static PSObject Make(string space, string name, IEnumerable<KeyValuePair<string, object>> values, params object[] more)
    {
        var made = new PSObject(new Instance());
        made.TypeNames.Insert(0, "Microsoft.Management.Infrastructure.CimInstance");
        made.TypeNames.Insert(0, "Microsoft.Management.Infrastructure.CimInstance#" + space + "/" + name);
        for (int i = 0; i < more.Length; i += 2) made.Properties.Add(new PSNoteProperty((string)more[i], more[i + 1]), true);
        foreach (var value in values ?? new KeyValuePair<string, object>[0]) if (Array.IndexOf(more, value.Key) < 0) made.Properties.Add(new PSNoteProperty(value.Key, value.Value), true);
        string[] missing;
        if (further.TryGetValue(name, out missing)) foreach (string property in missing) if (Array.IndexOf(more, property) < 0) made.Properties.Add(new PSNoteProperty(property, null), true);
        made.Properties.Add(new PSNoteProperty("CimClass", new PSObject(new { CimClassName = name })), true);
        ((Instance)made.BaseObject).Text = name + ": " + (made.Properties["Name"] == null ? "" : made.Properties["Name"].Value);
        return made;
    }

    /// What prints as nothing counts as nothing, for Should -BeNullOrEmpty among others.
    private class Instance { internal string Text; public override string ToString() { return Text; } }
}

/// A WQL condition: comparisons, LIKE, AND, OR, NOT and parentheses.
internal class Condition
{
    private readonly string[] words; private int at; private PSObject of;
    public Condition(string text) { words = Regex.Matches(text, @"'[^']*'|""[^""]*""|<=|>=|<>|!=|[=<>()]|[^\s=<>()!]+").Cast<Match>().Select(m => m.Value).ToArray(); }
    public bool Holds(PSObject instance) { at = 0; of = instance; return Or(); }
    private bool Take(string word) { if (at < words.Length && words[at].Equals(word, StringComparison.OrdinalIgnoreCase)) { at++; return true; } return false; }
    private bool Or() { bool holds = And(); while (Take("OR")) holds |= And(); return holds; }
    private bool And() { bool holds = Not(); while (Take("AND")) holds &= Not(); return holds; }
    private bool Not()
    {
        if (Take("NOT")) return !Not();
        if (Take("(")) { bool inner = Or(); Take(")"); return inner; }
        if (at + 2 >= words.Length) throw new Refusal("Invalid query", "HRESULT 0x80041017", ErrorCategory.InvalidArgument);
        var property = of.Properties[words[at++]]; string sign = words[at++].ToUpperInvariant(), wanted = words[at++].Trim('\'', '"').Replace(@"\\", @"\");
        object value = property == null ? null : property.Value;
        if (sign == "LIKE") return new WildcardPattern(WildcardPattern.Escape(wanted).Replace('%', '*').Replace('_', '?'), WildcardOptions.IgnoreCase).IsMatch("" + value);
        int order = value == null ? -1 : LanguagePrimitives.Compare(value, wanted, true);
        return sign == "=" ? order == 0 : sign == "<" ? order < 0 : sign == ">" ? order > 0 : sign == "<=" ? order <= 0 : sign == ">=" ? order >= 0 : order != 0;
    }
}

[Cmdlet("Get", "CimInstance", DefaultParameterSetName = "Class")]
public class GetCimInstanceCommand : PSCmdlet
{
    [Parameter(Position = 0, Mandatory = true, ParameterSetName = "Class")] public string ClassName { get; set; }
    [Parameter(Mandatory = true, ParameterSetName = "Query")] public string Query { get; set; }
    [Parameter(ParameterSetName = "Class")] public string Filter { get; set; }
    [Parameter(ParameterSetName = "Class")] public string[] Property { get; set; }
    [Parameter(ParameterSetName = "Class")] public SwitchParameter KeyOnly { get; set; }
    [Parameter] public string Namespace { get; set; } = "root/cimv2";
    [Parameter, Alias("CN", "ServerName")] public string[] ComputerName { get; set; }
    [Parameter] public PSObject[] CimSession { get; set; }
    [Parameter, Alias("OT")] public uint OperationTimeoutSec { get; set; }
    protected override void ProcessRecord()
    {
        string name = ClassName, filter = Filter;
        if (Query != null)
        {
            var query = Regex.Match(Query, @"^\s*select\s+.+?\s+from\s+(\w+)(?:\s+where\s+(.+))?$", RegexOptions.IgnoreCase | RegexOptions.Singleline);
            name = query.Groups[1].Value; filter = query.Groups[2].Value;
        }
        try
        {
            Session.Refresh();
            string space = Regex.Replace(Namespace.Replace('\\', '/'), "^root/mscluster$", "root/MSCluster", RegexOptions.IgnoreCase);
            var condition = string.IsNullOrWhiteSpace(filter) ? null : new Condition(filter);
            foreach (var instance in Machine.On(ComputerName, () => Wmi.Instances(space, name))) if (condition == null || condition.Holds(instance)) WriteObject(instance);
        }
        catch (Refusal refusal) { WriteError(new ErrorRecord(new InvalidOperationException(refusal.Message), refusal.Id, refusal.Category, name)); }
    }
}

[Cmdlet("Get", "CimAssociatedInstance")]
public class GetCimAssociatedInstanceCommand : PSCmdlet
{
    [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true)] public PSObject InputObject { get; set; }
    [Parameter(Position = 1)] public string Association { get; set; }
    [Parameter] public string ResultClassName { get; set; }
    [Parameter] public string Namespace { get; set; }
    [Parameter] public PSObject[] CimSession { get; set; }
    protected override void ProcessRecord()
    {
        string type = InputObject.TypeNames[0].Split('/').Last();
        if (type == "MSCluster_Resource" && Paths.Same(ResultClassName, "MSCluster_DiskPartition"))
        {
            WriteObject(Wmi.Partitions(Mirror.Resources.Get((string)InputObject.Properties["Name"].Value)), true);
            return;
        }
        string by = type == "MSCluster_ResourceGroup" && ResultClassName == "MSCluster_Resource" ? "OwnerGroup" : type == "MSCluster_Resource" && ResultClassName == "MSCluster_ResourceGroup" ? "Name" : null;
        object wanted = InputObject.Properties[by == "Name" ? "OwnerGroup" : "Name"].Value;
        if (by != null) WriteObject(Wmi.Instances("root/MSCluster", ResultClassName).Where(i => wanted.Equals(i.Properties[by].Value)), true);
    }
}
