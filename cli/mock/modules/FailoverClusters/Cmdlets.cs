// What all cmdlets share. They are compiled, because only then do their errors have the ids that scripts catch, such as
// ClusterObjectNotFound,Microsoft.FailoverClusters.PowerShell.GetClusterGroupCommand.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

public abstract class SimulatedCmdlet : PSCmdlet
{
    /// As `wait` of a request: until nothing is under way.
    internal const long ToTheEnd = -1;

    protected abstract void Run();

    protected virtual void Enter() => Run();

    protected override void ProcessRecord()
    {
        try { Session.Refresh(); Enter(); }
        catch (Refusal refusal) { Write(refusal); }
    }

    internal void Write(Refusal refusal) =>
        WriteError(new ErrorRecord(new ClusterCmdletException(refusal.Message), refusal.Id ?? MyInvocation.MyCommand.Name, refusal.Category, null));

    /// PowerShell 7 loads the real module in another process, and gets only copies of its objects.
    protected new void WriteObject(object one) =>
        base.WriteObject(one is ClusterObject && Session.Is("deserialized") ? PSSerializer.Deserialize(PSSerializer.Serialize(one, 1)) : one);

    protected void WriteAll(IEnumerable all)
    {
        foreach (object one in all) WriteObject(one);
    }

    internal static bool IsMatch(string pattern, string name) => new WildcardPattern(pattern, WildcardOptions.IgnoreCase).IsMatch(name);
}

public abstract class ClusterCmdlet : SimulatedCmdlet
{
    protected static string AvailableStorage => Mirror.Cluster.Values.Text("AvailableStorage");

    [Parameter, ValidateNotNullOrEmpty] public virtual string Cluster { get; set; }

    protected virtual bool NeedsRunningCluster => true;

    protected override void Enter()
    {
        if (NeedsRunningCluster) Reach(Cluster);
        Run();
    }

    internal static void Reach(string cluster)
    {
        if (Session.Is("not-elevated")) throw new Refusal("You do not have administrative privileges on the cluster.", null, ErrorCategory.AuthenticationError);
        string name = Machine.HostOf(cluster);
        bool isKnown = Mirror.Cluster.Equals(name) || Mirror.Nodes[name] != null;
        if (isKnown && Mirror.Cluster.Values.Is("Runs")) return;
        string message = isKnown ? "The cluster service is not running. Make sure that the service is running on all nodes in the cluster."
            : $"The Cluster service of '{name}' cannot be reached.";
        throw new Refusal(message, "ClusterRpcConnection", ErrorCategory.ConnectionError);
    }

    /// -Name of a Get cmdlet: several names, and wildcards. A plain name that is missing is an error.
    internal void Write<T>(IEnumerable<T> objects, StringCollection names, Table<T> all, bool narrowed) where T : ClusterObject
    {
        if (names == null) { WriteAll(objects); return; }
        foreach (string name in names)
        {
            if (WildcardPattern.ContainsWildcardCharacters(name)) WriteAll(objects.Where(one => IsMatch(name, one.ObjectName)));
            else if (all[name] == null) Write(all.Missing(name));
            else if (!narrowed || objects.Contains(all[name])) WriteObject(all[name]);
        }
    }

    protected bool Agreed(string target, bool force) =>
        ShouldProcess(target) && (force || MyInvocation.BoundParameters.ContainsKey("Confirm") || ShouldContinue($"Remove '{target}'?", MyInvocation.MyCommand.Name));

    protected long Limit(int seconds) => MyInvocation.BoundParameters.ContainsKey("Wait") ? seconds * 1000L : ToTheEnd;

    /// Every cluster has Available Storage, even if its estate does not.
    protected static string GroupName(string name) => AvailableStorage.Equals(name, StringComparison.OrdinalIgnoreCase) ? AvailableStorage : Mirror.Groups.Get(name).Name;

    protected static ClusterGroup AddGroup(string name, GroupType type)
    {
        Session.Ask("add-role", new { name, type = type.ToString() });
        return Mirror.Groups.Get(name);
    }

    protected static ClusterResource AddResource(string name, string role, string type)
    {
        Session.Ask("add-resource", new { name, role, type = Mirror.Types.Get(type).Name });
        return Mirror.Resources.Get(name);
    }
}

public abstract class PipedCmdlet : ClusterCmdlet
{
    [Parameter(ValueFromPipeline = true), ValidateNotNull] public PSObject InputObject { get; set; }

    protected object Input => InputObject?.BaseObject;

    protected override void Enter()
    {
        if (InputObject != null && InputObject.TypeNames[0].StartsWith("Deserialized."))
            throw new Refusal("The input object cannot be bound to any parameters for the command.", "InputObjectNotBound", ErrorCategory.InvalidArgument);
        base.Enter();
    }

    /// What was piped in or named; null if neither.
    internal IEnumerable<T> Chosen<T>(Table<T> all, IEnumerable names) where T : ClusterObject => Input is T piped ? [piped] : names?.Cast<string>().Select(all.Get).ToArray();
}

public abstract class GetCmdlet : PipedCmdlet
{
    [Parameter(Position = 0), ValidateNotNullOrEmpty] public StringCollection Name { get; set; }
}
