// The copy of the cluster that all reading uses. An object in a script stays the same object while the cluster changes.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

internal static class Mirror
{
    private static readonly Dictionary<string, ClusterObject> byKey = new();
    private static Dictionary<Type, SortedDictionary<string, ClusterObject>> byName = new();

    public static Cluster Cluster => new Table<Cluster>("cluster").Single();
    public static ClusterQuorumSettings Quorum => new Table<ClusterQuorumSettings>("quorum").Single();
    public static readonly Table<ClusterNode> Nodes = new("node");
    public static readonly Table<ClusterGroup> Groups = new("group");
    public static readonly Table<ClusterResource> Resources = new("resource");
    public static readonly Table<ClusterSharedVolume> SharedVolumes = new("shared volume");
    public static readonly Table<ClusterResourceType> Types = new("resource type");
    public static readonly Table<ClusterNetwork> Networks = new("network");
    public static readonly Table<ClusterNetworkInterface> Interfaces = new("network interface");
    public static readonly Table<ClusterDiskInfo> AvailableDisks = new("disk");
    public static readonly Table<Machine> Machines = new("computer");

    public static void Clear() => byKey.Clear();

    public static void Take(Fields changed)
    {
        if (changed.Count == 0) return;
        foreach (var (key, values) in changed)
        {
            if (values == null) { byKey.Remove(key); continue; }
            if (!byKey.ContainsKey(key)) byKey[key] = (ClusterObject)Activator.CreateInstance(Type.GetType($"{typeof(Mirror).Namespace}.{key.Split('/')[0]}"));
            byKey[key].Values = (Fields)values;
        }
        // New lists, because a pipeline may still be reading the old ones.
        byName = new();
        foreach (var one in byKey.Values) All(one.GetType())[one.ObjectName ?? ""] = one;
    }

    public static SortedDictionary<string, ClusterObject> All(Type type) =>
        byName.TryGetValue(type, out var all) ? all : byName[type] = new(StringComparer.OrdinalIgnoreCase);

    public static ClusterObject Find(Type type, string name) => name == null ? null : All(type).GetValueOrDefault(name);
}

/// The objects of one kind, in the order of their names.
internal class Table<T>(string kind) : IEnumerable<T> where T : ClusterObject
{
    public T this[string name] => (T)Mirror.Find(typeof(T), name);
    public T Get(string name) => this[name] ?? throw Missing(name);
    public Refusal Missing(string name) => new($"The {kind} '{name}' was not found.", "ClusterObjectNotFound", ErrorCategory.ObjectNotFound);
    public IEnumerator<T> GetEnumerator() => Mirror.All(typeof(T)).Values.Cast<T>().GetEnumerator();
    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
