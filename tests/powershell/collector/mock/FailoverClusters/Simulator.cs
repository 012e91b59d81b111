// One cluster in memory, for the collector to read without callboard's own model. Nothing in it moves, starts or fails.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;
using Microsoft.Win32;

namespace Microsoft.FailoverClusters.PowerShell
{
    public partial class ClusterNode { internal readonly RegistryItem Registry = new RegistryItem("HKEY_LOCAL_MACHINE", null); internal readonly Dictionary<string, NodeService> Services = new Dictionary<string, NodeService>(StringComparer.OrdinalIgnoreCase); }
    public partial class ClusterGroup { internal readonly List<ClusterResource> Members = new List<ClusterResource>(); internal List<ClusterNode> Preferred = new List<ClusterNode>(); }
    public partial class ClusterResource
    {
        internal List<List<ClusterResource>> Needs = new List<List<ClusterResource>>();   // every inner list: one of them must be online
        internal List<ClusterNode> PossibleOwners;                                        // null: every node
        internal readonly List<ClusterParameter> Parameters = new List<ClusterParameter>();
        internal readonly List<Checkpoint> Checkpoints = new List<Checkpoint>();
        internal int ProcessId;
        internal DateTime Started;
        internal string Type { get { return ResourceType.ObjectName; } }
        internal object Parameter(string name) { var found = Parameters.FirstOrDefault(p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase)); return found == null ? null : found.Value; }
    }

    internal class Checkpoint { public string Key; }

    internal class NodeProcess { public string Name, CommandLine; public int Id, Parent; public DateTime Started; }

    // The numbers of System.ServiceProcess, which PowerShell on Linux cannot use.
    public enum ServiceStatus { Stopped = 1, StartPending, StopPending, Running, ContinuePending, PausePending, Paused }
    public enum ServiceStart { Boot, System, Automatic, Manual, Disabled }
    public class NodeService { public string Name { get; set; } public string ServiceName { get { return Name; } } public string DisplayName { get; set; } public ServiceStatus Status { get; set; } = ServiceStatus.Stopped; public ServiceStart StartType { get; set; } = ServiceStart.Manual; public override string ToString() { return Name; } }

    /// Objects of one kind in order, found by name.
    internal class Table<T> : IEnumerable<T> where T : ClusterObject
    {
        private readonly List<T> order = new List<T>();
        private readonly Dictionary<string, T> names = new Dictionary<string, T>(StringComparer.OrdinalIgnoreCase);
        public T this[string name] { get { T found; return name != null && names.TryGetValue(name, out found) ? found : null; } }
        public void Add(T item) { names.Add(item.ObjectName, item); order.Add(item); }
        public void Remove(T item) { names.Remove(item.ObjectName); order.Remove(item); }
        public void Rename(T item, string name) { names.Add(name, item); names.Remove(item.ObjectName); }
        public int Count { get { return order.Count; } }
        public IEnumerator<T> GetEnumerator() { return ((IEnumerable<T>)order.ToArray()).GetEnumerator(); }
        IEnumerator IEnumerable.GetEnumerator() { return GetEnumerator(); }
    }

    public static class Simulator
    {
        internal static Cluster Cluster;
        internal static ClusterQuorumSettings Quorum;
        internal static Table<ClusterNode> Nodes;
        internal static Table<ClusterGroup> Groups;
        internal static Table<ClusterResource> Resources;
        internal static Table<ClusterResourceType> Types;
        internal static Table<ClusterNetwork> Networks;
        internal static Table<ClusterNetworkInterface> Interfaces;

        /// The node on which the script runs.
        public static string LocalNode { get; set; }
        internal static ClusterNode Local { get { return Nodes[LocalNode] ?? throw new Refusal("The computer '" + LocalNode + "' is not a node of the cluster."); } }

        // ---- description ----
        public static void Clear(string localNode)
        {
            Nodes = new Table<ClusterNode>(); Groups = new Table<ClusterGroup>(); Resources = new Table<ClusterResource>();
            Types = new Table<ClusterResourceType>(); Networks = new Table<ClusterNetwork>(); Interfaces = new Table<ClusterNetworkInterface>();
            Cluster = null; Quorum = new ClusterQuorumSettings(); LocalNode = localNode; nextProcess = FirstProcess;
            foreach (string type in TypeParameters.Keys) Types.Add(New<ClusterResourceType>(type));
        }

        private static T New<T>(string name) where T : ClusterObject, new() { var made = new T(); made.Values["Name"] = name; made.Values["Id"] = Guid.NewGuid().ToString(); return made; }

        // The steps of the last description: a new import of the module repeats them instead of reading the files again.
        private static string described;
        private static readonly List<Action> steps = new List<Action>();
        private static void Step(Action step) { steps.Add(step); step(); }
        public static bool HasCluster { get { return Cluster != null; } }
        public static void Describe(string source) { described = source; steps.Clear(); }
        public static bool Repeat(string source) { if (described != source) return false; foreach (var step in steps) step(); return true; }

        /// Takes one object as an export has it; references to other objects are names.
        public static void Load(string type, IDictionary values) { Step(() => Take(type, values)); }
        private static void Take(string type, IDictionary values)
        {
            ClusterObject made;
            switch (type)
            {
                case "Cluster": made = Cluster = new Cluster(); break;
                case "ClusterNode": made = new ClusterNode(); break;
                case "ClusterGroup": made = new ClusterGroup(); break;
                case "ClusterResource": made = new ClusterResource(); break;
                case "ClusterNetwork": made = new ClusterNetwork(); break;
                case "ClusterNetworkInterface": made = new ClusterNetworkInterface(); break;
                case "ClusterQuorumSettings": made = Quorum; break;
                default: throw new ArgumentException(type);
            }
            foreach (DictionaryEntry value in values) Store(made, (string)value.Key, value.Value);
            if (made is ClusterNode node) { Nodes.Add(node); node.Registry.Make("SOFTWARE"); Service(node, "ClusSvc", "Cluster Service").Status = ServiceStatus.Running; }
            else if (made is ClusterGroup group) Groups.Add(group);
            else if (made is ClusterNetwork network) Networks.Add(network);
            else if (made is ClusterNetworkInterface nic) Interfaces.Add(nic);
            else if (made is ClusterResource resource) { Resources.Add(resource); resource.OwnerGroup.Members.Add(resource); }
        }

        private static void Store(ClusterObject target, string property, object value)
        {
            var declared = target.GetType().GetProperty(property);
            if (declared == null || property == "Cluster") return;
            Type type = Nullable.GetUnderlyingType(declared.PropertyType) ?? declared.PropertyType;
            if (typeof(ClusterObject).IsAssignableFrom(type)) value = value == null ? null : Find(type, value.ToString());
            else if (type != typeof(object) && value != null) value = LanguagePrimitives.ConvertTo(value, type);
            target.Values[property] = value;
        }

        private static ClusterObject Find(Type type, string name)
        {
            if (type == typeof(ClusterNode)) return Nodes[name];
            if (type == typeof(ClusterGroup)) return Groups[name];
            if (type == typeof(ClusterResource)) return Resources[name];
            if (type == typeof(ClusterNetwork)) return Networks[name];
            if (type != typeof(ClusterResourceType)) return null;
            if (Types[name] == null) Types.Add(New<ClusterResourceType>(name));
            return Types[name];
        }

        public static void LoadParameter(string resource, string name, object value, string type) { Step(() => { Resources[resource].Parameters.Add(new ClusterParameter(Resources[resource], name, value, (ClusterParameterType)Enum.Parse(typeof(ClusterParameterType), type))); }); }
        public static void LoadOwners(string of, bool group, string[] nodes) { Step(() => { var list = nodes.Select(n => Nodes[n]).ToList(); if (group) Groups[of].Preferred = list; else Resources[of].PossibleOwners = list; }); }
        public static void LoadDependency(string resource, string expression) { Step(() => { Resources[resource].Needs = Parse(expression); }); }
        public static void LoadCheckpoint(string resource, string key) { Step(() => { Resources[resource].Checkpoints.Add(new Checkpoint { Key = key }); }); }
        /// After the last object: processes and services of what is online already.
        public static void Loaded() { Step(() => { foreach (var resource in Resources) { if (resource.State == ClusterResourceState.Online) Run(resource); } }); }

        // ---- properties ----
        internal static object Read(ClusterObject of, string property)
        {
            if (property == "Cluster") return Cluster;
            if (property == "DisplayName" && of is ClusterResourceType type) return type.ObjectName == "File Share Witness" ? "File Share Quorum Witness" : type.ObjectName;
            if (of is ClusterResource resource && property == "OwnerNode") return resource.OwnerGroup.OwnerNode;
            if (of is ClusterGroup group && property == "State" && group.Members.Count > 0) return StateOf(group);
            object value;
            return of.Values.TryGetValue(property, out value) ? value : null;
        }

        internal static void Write(ClusterObject of, string property, object value)
        {
            if (value is PSObject wrapped) value = wrapped.BaseObject;
            if (property == "Name")
            {
                if (of is ClusterResource resource) Resources.Rename(resource, (string)value);
                if (of is ClusterGroup group) Groups.Rename(group, (string)value);
                if (of is ClusterNetwork network) Networks.Rename(network, (string)value);
            }
            of.Values[property] = value;
        }

        // The order of precedence is W-GRP-01.
        private static ClusterGroupState StateOf(ClusterGroup group)
        {
            int online = 0, pending = 0;
            foreach (var resource in group.Members)
            {
                var state = (ClusterResourceState)resource.Values["State"];
                if (state == ClusterResourceState.Failed) return ClusterGroupState.Failed;
                if (state >= ClusterResourceState.Pending) pending++;
                if (state == ClusterResourceState.Online) online++;
            }
            return pending > 0 ? ClusterGroupState.Pending : online == group.Members.Count ? ClusterGroupState.Online : online == 0 ? ClusterGroupState.Offline : ClusterGroupState.PartialOnline;
        }

        // ---- dependencies: ([A] or [B]) and ([C]) ----
        internal static List<List<ClusterResource>> Parse(string expression)
        {
            var all = new List<List<ClusterResource>>();
            bool or = false;
            for (int at = 0; at < (expression ?? "").Length; at++)
            {
                if (expression[at] != '[') { if (string.Compare(expression, at, "or", 0, 2, true) == 0) or = true; if (string.Compare(expression, at, "and", 0, 3, true) == 0) or = false; continue; }
                int end = expression.IndexOf(']', at);
                if (end < 0) throw new Refusal("The dependency expression is not valid: " + expression);
                string name = expression.Substring(at + 1, end - at - 1);
                var provider = Resources[name] ?? throw new Refusal("The resource '" + name + "' was not found.", "ClusterObjectNotFound", ErrorCategory.ObjectNotFound);
                if (!or) all.Add(new List<ClusterResource>());
                all[all.Count - 1].Add(provider); or = false; at = end;
            }
            return all;
        }

        internal static string Expression(ClusterResource resource, bool ids) { return string.Join(" and ", resource.Needs.Select(any => "(" + string.Join(" or ", any.Select(r => "[" + (ids ? r.Id : r.Name) + "]")) + ")")); }

        // ---- resources ----
        internal static bool CanOwn(ClusterResource resource, ClusterNode node) { return resource.PossibleOwners == null || resource.PossibleOwners.Contains(node); }

        // ---- processes and services of a resource ----
        public const int FirstProcess = 5000000;
        private static int nextProcess;

        internal static NodeService Service(ClusterNode node, string name, string displayName = null)
        {
            NodeService service;
            if (!node.Services.TryGetValue(name, out service)) node.Services[name] = service = new NodeService { Name = name, DisplayName = displayName ?? name };
            return service;
        }

        private static void Run(ClusterResource resource)
        {
            if (resource.Type == "Generic Application") { resource.ProcessId = nextProcess++; resource.Started = DateTime.Now; }
            if (resource.Type == "Generic Service" && resource.Parameter("ServiceName") is string name && name != "")
            {
                foreach (var node in Nodes.Where(n => CanOwn(resource, n))) Service(node, name);
                Service(resource.OwnerNode, name).Status = ServiceStatus.Running;
            }
        }

        /// What runs on this node: the resource monitor, and the process of every generic application.
        internal static IEnumerable<NodeProcess> Processes()
        {
            int monitor = FirstProcess + 900000 + int.Parse(Local.Id);
            yield return new NodeProcess { Name = "rhs.exe", Id = monitor, Parent = 0, Started = DateTime.Now, CommandLine = "rhs.exe" };
            foreach (var resource in Resources.Where(r => r.ProcessId != 0 && r.OwnerNode == Local))
            {
                string line = (string)resource.Parameter("CommandLine") ?? "", program = line.StartsWith("\"") ? line.Split('"')[1] : line.Split(' ')[0];
                yield return new NodeProcess { Name = program.Split('\\', '/').Last(), Id = resource.ProcessId, Parent = monitor, Started = resource.Started, CommandLine = line };
            }
        }
        public static IEnumerable<NodeService> Services() { return Local.Services.Values.ToArray(); }

        // ---- private properties that a new resource of a type has ----
        internal static readonly Dictionary<string, string[]> TypeParameters = new Dictionary<string, string[]>(StringComparer.OrdinalIgnoreCase)
        {
            { "Generic Application", new[] { "CommandLine=", "CurrentDirectory=", "UseNetworkName=0" } },
            { "Generic Service", new[] { "ServiceName=", "StartupParameters=", "UseNetworkName=0" } },
            { "Generic Script", new[] { "ScriptFilepath=" } },
            { "IP Address", new[] { "Network=", "Address=", "SubnetMask=", "EnableDhcp=0", "OverrideAddressMatch=0", "ProbePort=0" } },
            { "Network Name", new[] { "Name=", "DnsName=", "HostRecordTTL=1200", "RegisterAllProvidersIP=0" } },
            { "Physical Disk", new[] { "DiskIdGuid=" } },
            { "File Share Witness", new[] { "SharePath=", "ArbitrationDelay=6" } },
            { "File Server", new string[0] }, { "Distributed Transaction Coordinator", new string[0] },
        };

        internal static ClusterGroup AddGroup(string name, GroupType type)
        {
            if (Groups[name] != null) throw new Refusal("The group '" + name + "' already exists.");
            var group = New<ClusterGroup>(name);
            group.Values["GroupType"] = type; group.Values["OwnerNode"] = Nodes[LocalNode] ?? Nodes.First(n => n.State == ClusterNodeState.Up);
            group.Values["State"] = ClusterGroupState.Online;   // O-044
            foreach (var value in new Dictionary<string, uint> { { "FailoverThreshold", uint.MaxValue }, { "FailoverPeriod", 6 }, { "Priority", 2000 }, { "FailbackWindowStart", uint.MaxValue }, { "FailbackWindowEnd", uint.MaxValue } }) group.Values[value.Key] = value.Value;
            group.Values["AntiAffinityClassNames"] = new StringCollection();
            Groups.Add(group);
            return group;
        }

        internal static ClusterResource AddResource(string name, ClusterGroup group, string type, bool separateMonitor)
        {
            if (Resources[name] != null) throw new Refusal("The resource '" + name + "' already exists.");
            if (Types[type] == null) throw new Refusal("The resource type '" + type + "' was not found.", "ClusterObjectNotFound", ErrorCategory.ObjectNotFound);
            var resource = New<ClusterResource>(name);
            resource.Values["OwnerGroup"] = group; resource.Values["ResourceType"] = Types[type]; resource.Values["State"] = ClusterResourceState.Offline; resource.Values["SeparateMonitor"] = separateMonitor;
            foreach (var value in new Dictionary<string, uint> { { "RestartAction", 2 }, { "RestartThreshold", 1 }, { "RestartPeriod", 600000 }, { "RestartDelay", 500 }, { "PendingTimeout", 180000 }, { "RetryPeriodOnFailure", 3600000 }, { "DeadlockTimeout", 300000 }, { "LooksAlivePollInterval", uint.MaxValue }, { "IsAlivePollInterval", uint.MaxValue } }) resource.Values[value.Key] = value.Value;
            string[] parameters;
            if (TypeParameters.TryGetValue(type, out parameters))
                foreach (string parameter in parameters) { string[] pair = parameter.Split('='); uint number; resource.Parameters.Add(new ClusterParameter(resource, pair[0], uint.TryParse(pair[1], out number) ? (object)number : pair[1])); }
            Resources.Add(resource); group.Members.Add(resource);
            return resource;
        }

        internal static void Remove(ClusterResource resource)
        {
            foreach (var other in resource.OwnerGroup.Members) { foreach (var any in other.Needs) any.Remove(resource); other.Needs.RemoveAll(any => any.Count == 0); }
            resource.OwnerGroup.Members.Remove(resource); Resources.Remove(resource);
        }
    }
}
