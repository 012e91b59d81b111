// The cmdlets for dependencies.
using System;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

public abstract class DependencyCmdlet : PipedCmdlet
{
    [Parameter(Position = 0), ValidateNotNullOrEmpty] public string Resource { get; set; }
    protected ClusterResource Target { get { return Input as ClusterResource ?? Mirror.Resources.Get(Resource); } }
}

[Cmdlet("Get", "ClusterResourceDependency"), OutputType(typeof(ClusterResourceDependency))]
public class GetClusterResourceDependencyCommand : PipedCmdlet
{
    [Parameter(Position = 0), ValidateNotNullOrEmpty] public StringCollection Resource { get; set; }
    [Parameter] public SwitchParameter Guid { get; set; }
    protected override void Run()
    {
        foreach (var resource in Chosen(Mirror.Resources, Resource) ?? Mirror.Resources)
            WriteObject(new ClusterResourceDependency { Values = { ["Resource"] = resource, ["DependencyExpression"] = ClusterResource.Expression(resource.Providers, Guid) } });
    }
}

[Cmdlet("Set", "ClusterResourceDependency")]
public class SetClusterResourceDependencyCommand : DependencyCmdlet
{
    [Parameter(Position = 1)] public string Dependency { get; set; }
    protected override void Run()
    {
        Session.Ask("dependencies", new { name = Target.Name, expression = Dependency });
    }
}

[Cmdlet("Add", "ClusterResourceDependency"), OutputType(typeof(ClusterResource))]
public class AddClusterResourceDependencyCommand : DependencyCmdlet
{
    [Parameter] public string Reason { get; set; }
    [Parameter(Position = 1), ValidateNotNullOrEmpty] public string Provider { get; set; }
    protected override void Run()
    {
        var provider = Mirror.Resources.Get(Provider);
        if (Target.Providers.Any(any => any.Contains(provider))) throw new Refusal("The dependency already exists.");
        Target.Providers = Target.Providers.Append([provider]);
        WriteObject(Target);
    }
}

[Cmdlet("Remove", "ClusterResourceDependency", SupportsShouldProcess = true, ConfirmImpact = ConfirmImpact.Medium), OutputType(typeof(ClusterResource))]
public class RemoveClusterResourceDependencyCommand : DependencyCmdlet
{
    [Parameter] public string Reason { get; set; }
    [Parameter(Position = 1), ValidateNotNullOrEmpty] public string Provider { get; set; }
    protected override void Run()
    {
        var provider = Mirror.Resources.Get(Provider);
        if (!Target.Providers.Any(any => any.Contains(provider))) throw new Refusal("The dependency was not found.");
        if (!ShouldProcess(Target.Name)) return;
        Target.Providers = Target.Providers.Select(any => any.Where(one => one != provider));
        WriteObject(Target);
    }
}
