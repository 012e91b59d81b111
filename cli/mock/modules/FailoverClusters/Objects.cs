// What all objects share. Reading a property reads the mirror, and assigning one asks the cluster.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

public class ClusterObject
{
    internal Fields Values = new();

    internal string ObjectName => Values.Text("Name");

    protected T Get<T>([System.Runtime.CompilerServices.CallerMemberName] string property = null)
    {
        Session.Refresh();
        object value = property == "Cluster" ? Mirror.Cluster : Values.GetValueOrDefault(property);
        if (value is object[]) value = LanguagePrimitives.ConvertTo<StringCollection>(Values.Texts(property));
        if (value is string name && typeof(ClusterObject).IsAssignableFrom(typeof(T))) value = Mirror.Find(typeof(T), name);
        return value == null ? default : value is T typed ? typed : LanguagePrimitives.ConvertTo<T>(value);
    }

    protected void Set(object value, [System.Runtime.CompilerServices.CallerMemberName] string property = null) => Store(property, value, false);

    // `continues` marks a value that Windows stores together with the next one, in a single call.
    internal void Store(string property, object value, bool isPrivate, bool continues = false) =>
        Session.Ask("set", new { of = GetType().Name, name = ObjectName, property, value = Plain(value), @private = isPrivate, continues });

    private static object Plain(object value) => value switch
    {
        PSObject wrapped => Plain(wrapped.BaseObject),
        null or string or bool => value,
        Enum or int or uint or long or ulong or ushort => Convert.ToDecimal(value),
        IEnumerable items => items.Cast<object>().Select(item => $"{item}").ToArray(),
        _ => value.ToString(),
    };

    /// Very old scripts call this after an assignment; assignments take effect at once.
    public void Update() { }

    // Scripts write $_.ResourceType -eq 'IP Address', "$($_.OwnerNode)", and even $group -in $resources.
    public override string ToString() { return ObjectName ?? GetType().Name; }
    public override bool Equals(object other)
    {
        if (other is PSObject wrapped) other = wrapped.BaseObject;
        if (ReferenceEquals(this, other)) return true;
        return ObjectName != null && (other is string || other is ClusterObject) && string.Equals(ObjectName, other.ToString(), StringComparison.OrdinalIgnoreCase);
    }
    public override int GetHashCode() { return StringComparer.OrdinalIgnoreCase.GetHashCode(ObjectName ?? ""); }
}

public class ClusterParameter : ClusterObject
{
    public ClusterParameter(ClusterObject clusterObject, string name, object value) : this(clusterObject, name, value, TypeOf(value)) { }
    public ClusterParameter(ClusterObject clusterObject, string name, object value, ClusterParameterType type) : this(clusterObject, name, value, false, type) { }
    public ClusterParameter(ClusterObject clusterObject, string name, object value, bool isReadOnly, ClusterParameterType type)
    {
        ClusterObject = clusterObject; Name = name; Value = value is PSObject wrapped ? wrapped.BaseObject : value; IsReadOnly = isReadOnly; ParameterType = type;
    }
    public ClusterObject ClusterObject { get; }
    public string Name { get; }
    public bool IsReadOnly { get; }
    public ClusterParameterType ParameterType { get; }
    public object Value { get; set; }

    internal static ClusterParameterType TypeOf(object value)
    {
        switch (value is PSObject wrapped ? wrapped.BaseObject : value)
        {
            case uint _: case int _: case bool _: return ClusterParameterType.UInt32;
            case ulong _: case long _: return ClusterParameterType.UInt64;
            case byte[] _: return ClusterParameterType.ByteArray;
            case System.Collections.Specialized.StringCollection _: case string[] _: return ClusterParameterType.StringCollection;
            default: return ClusterParameterType.String;
        }
    }
}

public partial class ClusterGroup
{
    internal ClusterResource[] Members => Mirror.Resources.Where(resource => resource.Values.Text("OwnerGroup") == ObjectName).ToArray();
}

public partial class ClusterSharedVolume
{
    private ClusterSharedVolumeInfo[] Folders => [.. Values.Texts("Folders").Select(path => new ClusterSharedVolumeInfo { Values = { ["FriendlyVolumeName"] = path } })];
}

public partial class ClusterResource
{
    internal string Type => Values.Text("ResourceType");
    internal string[] Checkpoints => Values.Texts("Checkpoints");

    internal ClusterParameter[] Parameters => ((Fields)Values["Parameters"])
        .Select(one => new ClusterParameter(this, one.Key, one.Value is long number ? (uint)number : one.Value ?? "")).ToArray();

    /// All of the parts, and any resource of a part.
    internal IEnumerable<IEnumerable<ClusterResource>> Providers
    {
        get => ((object[])Values["Dependencies"]).Select(any => ((object[])any).Select(name => Mirror.Resources[(string)name]));
        set => Session.Ask("dependencies", new { name = ObjectName, expression = Expression(value, byId: true) });
    }

    internal static string Expression(IEnumerable<IEnumerable<ClusterResource>> parts, bool byId) =>
        string.Join(" and ", parts.Where(any => any.Any()).Select(any => $"([{string.Join("] or [", any.Select(one => byId ? one.Id : one.Name))}])"));
}

public class ClusterCmdletException(string message) : Exception(message);

/// A failure with the error id and category that the cmdlet reports.
internal class Refusal(string message, string id = null, ErrorCategory category = ErrorCategory.NotSpecified) : Exception(message)
{
    public string Id => id;
    public ErrorCategory Category => category;
}
