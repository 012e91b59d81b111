// A node as a computer. The functions of the module, which stand in for commands that would reach the real one, end here.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell;

public class Machine : ClusterObject
{
    /// Above every id that Linux gives, so that no simulated process is taken for a real one.
    private const int FirstProcess = 5_000_000;

    internal static Machine Local
    {
        get
        {
            Session.Refresh();
            return Mirror.Machines[Session.Node] ?? throw new Refusal($"The computer '{Session.Node}' is not a node of the simulated cluster. Set $env:COMPUTERNAME to one.");
        }
    }

    internal static string HostOf(string computer) => computer is null or "" or "." or "localhost" ? Session.Node : computer.Split('.')[0];

    /// The node that answers to a name: its own, the cluster's or that of a role. Null if none does.
    public static string Answering(string computer)
    {
        Session.Refresh();
        string host = HostOf(computer);
        bool HasName(ClusterParameter one) => one.Name == "DnsName" && host.Equals((string)one.Value, StringComparison.OrdinalIgnoreCase);
        var machine = Mirror.Machines[computer] ?? Mirror.Machines[host]
            ?? Mirror.Machines[Mirror.Resources.FirstOrDefault(one => one.State == ClusterResourceState.Online && one.Parameters.Any(HasName))?.OwnerNode.Name]
            ?? (Mirror.Cluster.Equals(host) ? Mirror.Machines.FirstOrDefault(one => one.Values.Is("IsOn")) : null);
        return machine != null && machine.Values.Is("IsOn") ? machine.ObjectName : null;
    }

    private static string Reached(string computer) =>
        Answering(computer) ?? throw new Refusal($"The computer '{computer}' cannot be reached.", null, ErrorCategory.ConnectionError);

    /// Results are collected first: the rest of a pipeline runs on the caller's node.
    internal static List<T> On<T>(string[] computers, Func<IEnumerable<T>> work)
    {
        string here = Session.Node;
        var results = new List<T>();
        try
        {
            foreach (string node in computers?.Select(Reached).ToArray() ?? [here]) { Session.Node = node; results.AddRange(work()); }
        }
        finally { Session.Node = here; }
        return results;
    }

    /// A node that no script has restarted has been up for long.
    internal DateTime LastBoot => DateTime.Parse(Values.Text("Restarted") ?? "2000-01-01T00:00:00Z");

    internal string Platform => Values.Text("Platform");

    public static void Restart(string computer, bool wait) =>
        Session.Ask("restart", new { name = Reached(computer), text = Session.Now.ToUniversalTime().ToString("o"), wait = wait ? SimulatedCmdlet.ToTheEnd : 0 });

    public static void Stop(string computer, bool atOnce) => Session.Ask(atOnce ? "power-off" : "shut-down", new { name = Reached(computer), text = Session.Now.ToUniversalTime().ToString("o") });

    public static void Update(string id, bool install)
    {
        var others = Local.Values.Texts("Updates").Where(known => known != id);
        Session.Ask("updates", new { updates = install ? others.Append(id) : others });
    }

    public static void Simulate(string[] words) => Session.Ask("step", new { words, wait = SimulatedCmdlet.ToTheEnd });

    public static void RunSetup(string how, string instance) => Session.Ask("sql-setup", new { how, name = instance });

    public static void Upgrade(string how, string release, string instance) =>
        Session.Ask("upgrade", new { how, release, name = instance, text = Session.Now.ToUniversalTime().ToString("o"), wait = how == "windows" ? SimulatedCmdlet.ToTheEnd : 0 });

    public static void Readdress(string adapter, string address, string mask) =>
        Session.Ask("readdress", new { name = adapter, address, mask, wait = SimulatedCmdlet.ToTheEnd });

    internal static string ProgramOf(string commandLine) => (commandLine.StartsWith('"') ? commandLine.Split('"')[1] : commandLine.Split(' ')[0]).Split('\\', '/').Last();

    /// The resource monitor, and the process of each generic application.
    public static IEnumerable<NodeProcess> Processes()
    {
        yield return new(FirstProcess, 0, "rhs.exe", Local.LastBoot, null);
        foreach (var process in Local.Values.Each("Processes"))
        {
            var resource = Mirror.Resources[process.Text("Resource")];
            int id = FirstProcess + 1 + (int)((Convert.ToInt64(resource.Id[..6], 16) + process.Number("Since")) % 100_000_000);
            yield return new(id, FirstProcess, ((Fields)resource.Values["Parameters"]).Text("CommandLine"), Session.DateOf(process.Number("Since")), resource.Name);
        }
    }
}

public record NodeProcess(int Id, int Parent, string CommandLine, DateTime StartTime, string Resource)
{
    public string Name => Regex.Replace(Machine.ProgramOf(CommandLine), @"\.exe$", "", RegexOptions.IgnoreCase);
    public string ProcessName => Name;
    public void Kill() => Session.Ask("kill", new { name = Resource ?? throw new Refusal("The end of the resource monitor is not simulated.") });
}

[Cmdlet("Get", "HotFix")]
public class GetHotFixCommand : SimulatedCmdlet
{
    [Parameter(Position = 0)] public string[] Id { get; set; }
    [Parameter] public string[] ComputerName { get; set; }
    protected override void Run()
    {
        var found = Machine.On(ComputerName, () => Machine.Local.Values.Texts("Updates")
            .Where(one => Id == null || Id.Contains(one, StringComparer.OrdinalIgnoreCase)).Select(one => new { Source = Session.Node, HotFixID = one }));
        if (Id != null && found.Count == 0) throw new Refusal("Cannot find the requested hotfix.", "GetHotFixNoEntriesFound", ErrorCategory.ObjectNotFound);
        WriteAll(found);
    }
}

[Cmdlet("Get", "WinEvent")]
public class GetWinEventCommand : SimulatedCmdlet
{
    [Parameter(Position = 0)] public string[] LogName { get; set; }
    [Parameter] public string[] ProviderName { get; set; }
    [Parameter] public Hashtable FilterHashtable { get; set; } = [];
    [Parameter] public string[] ComputerName { get; set; }
    [Parameter] public int MaxEvents { get; set; } = int.MaxValue;

    public record Entry(DateTime TimeCreated, int Id, string ProviderName, string Message, string MachineName)
    {
        public string LogName => ProviderName.Contains("SQL") ? "Application" : "System";
    }

    private static bool Allows(object patterns, object value) => patterns == null || LanguagePrimitives.ConvertTo<string[]>(patterns).Any(one => IsMatch(one, $"{value}"));

    private bool Fits(Entry entry) => Allows(LogName ?? FilterHashtable["LogName"], entry.LogName) && Allows(FilterHashtable["Id"], entry.Id)
        && Allows(ProviderName ?? FilterHashtable["ProviderName"], entry.ProviderName)
        && entry.TimeCreated >= LanguagePrimitives.ConvertTo<DateTime>(FilterHashtable["StartTime"] ?? DateTime.MinValue);

    protected override void Run()
    {
        var all = Machine.On(ComputerName, () => Session.Ask("events").Each("result")
            .Select(one => new Entry(Session.DateOf(one.Number("At")), (int)one.Number("Id"), one.Text("Source"), one.Text("Message"), Session.Node)));
        if (!all.Any(Fits)) throw new Refusal("No events were found that match the specified selection criteria.", "NoMatchingEventsFound", ErrorCategory.ObjectNotFound);
        WriteAll(all.Where(Fits).Take(MaxEvents));
    }
}
