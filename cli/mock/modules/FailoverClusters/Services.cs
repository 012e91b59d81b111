// The services of a node. PowerShell has these cmdlets only on Windows.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

// The numbers of System.ServiceProcess.
public enum ServiceStatus { Stopped = 1, StartPending, StopPending, Running, ContinuePending, PausePending, Paused }
public enum ServiceStart { Boot, System, Automatic, Manual, Disabled }

public class NodeService(string machine, string name)
{
    private Fields Facts => Mirror.Machines.Get(machine).Values.Each("Services").First(one => one.Text("Name") == name);

    public ServiceStatus Status => Facts.Is("Runs") ? ServiceStatus.Running : ServiceStatus.Stopped;
    public string Name => name;
    public string ServiceName => name;
    public string DisplayName => name == "ClusSvc" ? "Cluster Service" : name;
    public ServiceStart StartType => Enum.Parse<ServiceStart>(Facts.Text("StartType"));
    public string UserName => Facts.Text("Account");
    public string BinaryPathName => Facts.Text("PathName");
    public string MachineName => machine;
    public override string ToString() => name;
    public void Refresh() => Session.Refresh();

    internal static IEnumerable<NodeService> All() => Machine.Local.Values.Each("Services").Select(one => new NodeService(Session.Node, one.Text("Name")));

    internal void Ask(string verb, string text = null) => Machine.On<Fields>([machine], () => [Session.Ask(verb, new { name, text, resource = EngineOf })]);

    /// The resource of a failover cluster instance, whose account is the same on all nodes.
    private string EngineOf => Machine.On([machine], All).Any(one => one.Name == name) && Mirror.Resources[Facts.Text("Resource")] is { Type: "SQL Server" } engine ? engine.Name : null;

    public void Start()
    {
        if (Status == ServiceStatus.Running) return;
        if (name == "ClusSvc") Session.Ask("start-node", new { name = machine, wait = SimulatedCmdlet.ToTheEnd });
        else if (Facts.Text("Resource") is string resource) throw new Refusal($"The cluster starts this service: Start-ClusterResource '{resource}'.");
        else Ask("start-service");
    }

    public void Stop()
    {
        if (Status == ServiceStatus.Stopped) return;
        if (name == "ClusSvc") Session.Ask("stop-node", new { name = machine, wait = SimulatedCmdlet.ToTheEnd });
        else if (Facts.Text("Resource") is string resource) Session.Ask("kill", new { name = resource });
        else Ask("stop-service");
    }
}

public abstract class ServiceCmdlet : SimulatedCmdlet
{
    [Parameter(Position = 0), Alias("ServiceName")] public string[] Name { get; set; }
    [Parameter] public string[] DisplayName { get; set; }
    [Parameter(ValueFromPipeline = true)] public PSObject InputObject { get; set; }
    [Parameter] public string[] ComputerName { get; set; }

    protected IEnumerable<NodeService> Find()
    {
        if (InputObject?.BaseObject is NodeService piped) return [piped];
        var all = Machine.On(ComputerName, NodeService.All);
        return (Name ?? DisplayName ?? [InputObject?.ToString() ?? "*"]).SelectMany(wanted =>
        {
            var found = all.Where(one => IsMatch(wanted, one.Name) || IsMatch(wanted, one.DisplayName)).ToArray();
            if (found.Length == 0 && !WildcardPattern.ContainsWildcardCharacters(wanted))
                Write(new Refusal($"Cannot find any service with service name '{wanted}'.", "NoServiceFoundForGivenName", ErrorCategory.ObjectNotFound));
            return found;
        });
    }
}

[Cmdlet("Get", "Service")]
public class GetServiceCommand : ServiceCmdlet
{
    protected override void Run() => WriteAll(Find());
}

public abstract class ChangeServiceCmdlet : ServiceCmdlet
{
    [Parameter] public SwitchParameter Force { get; set; }
    [Parameter] public SwitchParameter PassThru { get; set; }

    protected abstract void Change(NodeService service);

    protected override void Run()
    {
        if (Name == null && DisplayName == null && InputObject == null) throw new Refusal("Name a service.");
        foreach (var service in Find().Where(one => ShouldProcess(one.Name)))
        {
            Change(service);
            if (PassThru) WriteObject(service);
        }
    }
}

[Cmdlet("Start", "Service", SupportsShouldProcess = true)]
public class StartServiceCommand : ChangeServiceCmdlet
{
    protected override void Change(NodeService service) => service.Start();
}

[Cmdlet("Stop", "Service", SupportsShouldProcess = true)]
public class StopServiceCommand : ChangeServiceCmdlet
{
    protected override void Change(NodeService service) => service.Stop();
}

[Cmdlet("Restart", "Service", SupportsShouldProcess = true)]
public class RestartServiceCommand : ChangeServiceCmdlet
{
    protected override void Change(NodeService service) { service.Stop(); service.Start(); }
}

[Cmdlet("Remove", "Service", SupportsShouldProcess = true)]
public class RemoveServiceCommand : ChangeServiceCmdlet
{
    protected override void Change(NodeService service) => service.Ask("remove-service");
}

[Cmdlet("Set", "Service", SupportsShouldProcess = true)]
public class SetServiceCommand : ChangeServiceCmdlet
{
    [Parameter, Alias("StartType", "StartMode")] public ServiceStart? StartupType { get; set; }
    [Parameter] public ServiceStatus? Status { get; set; }
    [Parameter] public PSCredential Credential { get; set; }
    protected override void Change(NodeService service)
    {
        if (StartupType != null) service.Ask("start-type", StartupType.ToString());
        if (Credential != null) service.Ask("service-account", Credential.UserName);
        if (Status == ServiceStatus.Running) service.Start();
        if (Status == ServiceStatus.Stopped) service.Stop();
    }
}

[Cmdlet("New", "Service", SupportsShouldProcess = true)]
public class NewServiceCommand : SimulatedCmdlet
{
    [Parameter(Position = 0, Mandatory = true)] public string Name { get; set; }
    [Parameter(Position = 1)] public string BinaryPathName { get; set; }
    [Parameter] public ServiceStart StartupType { get; set; } = ServiceStart.Automatic;
    protected override void Run()
    {
        if (NodeService.All().Any(one => one.Name.Equals(Name, StringComparison.OrdinalIgnoreCase))) throw new Refusal($"The service '{Name}' already exists.");
        if (!ShouldProcess(Name)) return;
        var service = new NodeService(Session.Node, Name);
        service.Ask("start-type", StartupType.ToString());
        WriteObject(service);
    }
}
