// One cluster in memory: enough behaviour to pass FailoverClusters.Tests.ps1, and no more. The product has its own engine.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Diagnostics;
using System.Linq;
using System.Management.Automation;
using Microsoft.Win32;

namespace Microsoft.FailoverClusters.PowerShell
{
    public partial class ClusterNode { internal readonly RegistryItem Registry = new RegistryItem("HKEY_LOCAL_MACHINE", null); internal readonly Dictionary<string, NodeService> Services = new Dictionary<string, NodeService>(StringComparer.OrdinalIgnoreCase); internal readonly List<ClusterGroup> Drained = new List<ClusterGroup>(); }
    public partial class ClusterGroup { internal readonly List<ClusterResource> Members = new List<ClusterResource>(); internal List<ClusterNode> Preferred = new List<ClusterNode>(); }
    public partial class ClusterResource
    {
        internal List<List<ClusterResource>> Needs = new List<List<ClusterResource>>();   // every inner list: one of them must be online
        internal List<ClusterNode> PossibleOwners;                                        // null: every node
        internal readonly List<ClusterParameter> Parameters = new List<ClusterParameter>();
        internal readonly List<Checkpoint> Checkpoints = new List<Checkpoint>();
        internal readonly List<double> Failures = new List<double>();
        internal int ProcessId;
        internal DateTime Started;
        internal string Type { get { return ResourceType.ObjectName; } }
        internal object Parameter(string name) { var found = Parameters.FirstOrDefault(p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase)); return found == null ? null : found.Value; }
    }

    /// The saved copy of one registry key. Saving follows the key that was there when the resource came online.
    internal class Checkpoint { public string Key; public RegistryItem Saved; public bool Watching; }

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

        // ---- time: the wall clock, plus all that scripts slept ----
        private static readonly Stopwatch wall = Stopwatch.StartNew();
        private static double slept;
        private static readonly List<KeyValuePair<double, Action>> later = new List<KeyValuePair<double, Action>>();
        private const double SecondsOfAChange = 2;
        internal static double Now { get { return wall.Elapsed.TotalSeconds + slept; } }
        public static void Sleep(double seconds) { slept += seconds; Tick(); }
        internal static void After(double seconds, Action action) { later.Add(new KeyValuePair<double, Action>(Now + seconds, action)); }
        internal static void Tick()
        {
            while (later.Count > 0)
            {
                int next = 0;
                for (int i = 1; i < later.Count; i++) if (later[i].Key < later[next].Key) next = i;
                if (later[next].Key > Now) return;
                Action action = later[next].Value; later.RemoveAt(next); action();
            }
        }

        // ---- description ----
        public static void Clear(string localNode)
        {
            Nodes = new Table<ClusterNode>(); Groups = new Table<ClusterGroup>(); Resources = new Table<ClusterResource>();
            Types = new Table<ClusterResourceType>(); Networks = new Table<ClusterNetwork>(); Interfaces = new Table<ClusterNetworkInterface>();
            Cluster = null; Quorum = new ClusterQuorumSettings(); later.Clear(); LocalNode = localNode; nextProcess = FirstProcess;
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
        /// After the last object: processes, services and checkpoints of what is online already.
        public static void Loaded() { Step(() => { foreach (var resource in Resources) { if (resource.State == ClusterResourceState.Online) Run(resource); foreach (var checkpoint in resource.Checkpoints) Capture(resource, checkpoint); } }); }

        // ---- properties ----
        internal static object Read(ClusterObject of, string property)
        {
            if (later.Count > 0) Tick();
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

        private static bool HasNetwork(ClusterResource resource, ClusterNode node)
        {
            string network = resource.Type == "IP Address" ? resource.Parameter("Network") as string : null;
            return string.IsNullOrEmpty(network) || Interfaces.Count == 0 || Interfaces.Any(i => i.Node == node.Name && i.Network.Name == network);
        }

        internal static void Online(ClusterResource resource)
        {
            if (resource.State == ClusterResourceState.Online) return;
            if (!HasNetwork(resource, resource.OwnerNode)) return;
            foreach (var any in resource.Needs)
            {
                foreach (var provider in any) Online(provider);
                if (!any.Any(provider => provider.State == ClusterResourceState.Online)) { resource.Values["State"] = ClusterResourceState.Failed; return; }
            }
            foreach (var checkpoint in resource.Checkpoints)
            {
                if (checkpoint.Saved != null) resource.OwnerNode.Registry.Replace(checkpoint.Key, checkpoint.Saved.Copy());
                checkpoint.Watching = true;
            }
            resource.Values["State"] = ClusterResourceState.Online;
            Run(resource);
        }

        internal static void Offline(ClusterResource resource)
        {
            if (resource.State == ClusterResourceState.Offline) return;
            foreach (var other in resource.OwnerGroup.Members.Where(r => r.State == ClusterResourceState.Online))
                if (other.Needs.Any(any => any.Contains(resource) && !any.Any(r => r != resource && r.State == ClusterResourceState.Online))) Offline(other);
            resource.Values["State"] = ClusterResourceState.Offline;
            End(resource);
        }

        internal static void Move(ClusterGroup group, ClusterNode to)
        {
            if (to == null) to = Nodes.Where(n => n != group.OwnerNode && Accepts(group, n)).OrderBy(n => { int at = group.Preferred.IndexOf(n); return at < 0 ? int.MaxValue : at; }).FirstOrDefault();
            if (to == null || !Accepts(group, to)) throw new Refusal("An error occurred while moving the clustered role '" + group.Name + "'. The operation failed because either the specified cluster node is not the owner of the group, or the node is not a possible owner of the group");
            if (to == group.OwnerNode) return;
            // What was online comes online there; so does an alternative that has its network only there.
            var online = group.Members.Where(r => r.State == ClusterResourceState.Online || r.State == ClusterResourceState.OfflinePending || (!HasNetwork(r, group.OwnerNode) && HasNetwork(r, to))).ToList();
            foreach (var resource in online) Offline(resource);
            group.Values["OwnerNode"] = to;
            foreach (var resource in online) Online(resource);
        }

        private static bool Accepts(ClusterGroup group, ClusterNode node) { return node.State == ClusterNodeState.Up && group.Members.All(r => CanOwn(r, node)); }

        /// Does a change now, or with wait 0 begins it and leaves the objects pending.
        internal static void Change(IEnumerable<ClusterResource> touched, ClusterResourceState pending, int? wait, Action action)
        {
            if (wait != 0) { slept += SecondsOfAChange; action(); return; }
            foreach (var resource in touched) resource.Values["State"] = pending;
            After(SecondsOfAChange, action);
        }

        internal static void Leave(ClusterNode node) { foreach (var group in Groups.Where(g => g.OwnerNode == node)) try { Move(group, null); if (!node.Drained.Contains(group)) node.Drained.Add(group); } catch (Refusal) { foreach (var r in group.Members) Offline(r); } }

        // ---- processes and services of a resource ----
        // Ids lie above the highest that Linux gives, so that Stop-Process can never meet a real process.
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

        private static void End(ClusterResource resource)
        {
            resource.ProcessId = 0;
            if (resource.Type == "Generic Service" && resource.Parameter("ServiceName") is string name && name != "") Service(resource.OwnerNode, name).Status = ServiceStatus.Stopped;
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

        public static bool Kill(int process)
        {
            var resource = Resources.FirstOrDefault(r => r.ProcessId == process && process != 0);
            if (resource != null) Fail(resource);
            return resource != null;
        }

        /// The service manager on this node ends a service: the resource monitor sees it at its next look.
        public static void StopService(string name)
        {
            Service(Local, name).Status = ServiceStatus.Stopped;
            var resource = Resources.FirstOrDefault(r => r.Type == "Generic Service" && r.OwnerNode == Local && r.State == ClusterResourceState.Online && name.Equals(r.Parameter("ServiceName") as string, StringComparison.OrdinalIgnoreCase));
            if (resource != null) After(5, () => { if (Service(resource.OwnerNode, name).Status == ServiceStatus.Stopped && resource.State == ClusterResourceState.Online) Fail(resource); });
        }
        public static void StartService(string name) { Service(Local, name).Status = ServiceStatus.Running; }

        private static void Fail(ClusterResource resource)
        {
            resource.Values["State"] = ClusterResourceState.Failed; End(resource);
            resource.Failures.RemoveAll(at => at < Now - resource.RestartPeriod / 1000.0);
            resource.Failures.Add(Now);
            bool here = resource.Failures.Count <= resource.RestartThreshold;
            if (resource.RestartAction == 0) return;
            After(resource.RestartDelay / 1000.0, () =>
            {
                resource.Values["State"] = ClusterResourceState.Offline;
                if (here) { Online(resource); return; }
                if (resource.RestartAction != 2) { resource.Values["State"] = ClusterResourceState.Failed; return; }
                resource.Failures.Clear();
                try { Move(resource.OwnerGroup, null); } catch (Refusal) { }
                Online(resource);
            });
        }

        // ---- registry checkpoints: O-037 to O-040 ----
        internal static void Capture(ClusterResource resource, Checkpoint checkpoint)
        {
            var key = resource.OwnerNode.Registry.Find(checkpoint.Key);
            checkpoint.Saved = key == null ? null : key.Copy();
            checkpoint.Watching = resource.State == ClusterResourceState.Online;
        }

        internal static void RegistryChanged(string path, bool deleted)
        {
            foreach (var resource in Resources.Where(r => r.Checkpoints.Count > 0 && r.OwnerNode == Local && r.State == ClusterResourceState.Online))
                foreach (var checkpoint in resource.Checkpoints)
                {
                    if (deleted && Below(checkpoint.Key, path)) checkpoint.Watching = false;
                    else if (checkpoint.Watching && Below(path, checkpoint.Key)) Capture(resource, checkpoint);
                }
        }

        private static bool Below(string path, string key) { return (path + "\\").StartsWith(key + "\\", StringComparison.OrdinalIgnoreCase); }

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
            Offline(resource);
            foreach (var other in resource.OwnerGroup.Members) { foreach (var any in other.Needs) any.Remove(resource); other.Needs.RemoveAll(any => any.Count == 0); }
            resource.OwnerGroup.Members.Remove(resource); Resources.Remove(resource);
        }
    }
}
