// The cmdlets for private properties.
using System;
using System.Collections;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

[Cmdlet("Get", "ClusterParameter"), OutputType(typeof(ClusterParameter))]
public class GetClusterParameterCommand : GetCmdlet
{
    protected override void Run()
    {
        if (!(Input is ClusterResource resource)) return;
        if (Name == null) { WriteAll(resource.Parameters.ToArray()); return; }
        foreach (string name in Name) { var pattern = new WildcardPattern(name, WildcardOptions.IgnoreCase); WriteAll(resource.Parameters.Where(p => pattern.IsMatch(p.Name)).ToArray()); }
    }
}

[Cmdlet("Set", "ClusterParameter", DefaultParameterSetName = "NoMultiple")]
public class SetClusterParameterCommand : PipedCmdlet
{
    [Parameter(ParameterSetName = "Single Parameter", Position = 0), ValidateNotNullOrEmpty] public string Name { get; set; }
    [Parameter(ParameterSetName = "Single Parameter", Position = 1)] public PSObject Value { get; set; }
    [Parameter(ParameterSetName = "Multiple Parameter", Position = 0), ValidateNotNull] public Hashtable Multiple { get; set; }
    [Parameter] public SwitchParameter Create { get; set; }
    [Parameter] public SwitchParameter Delete { get; set; }

    protected override void Run()
    {
        var given = Input as ClusterParameter;
        var resource = (given?.ClusterObject ?? Input) as ClusterResource ?? throw new Refusal("The object has no private properties that can be set.");
        var all = Multiple ?? new Hashtable { [Name ?? given?.Name ?? throw new Refusal("Name a parameter.")] = Name != null ? Value : given.Value };
        // All are checked before one is stored.
        var values = all.Cast<DictionaryEntry>().Select(entry => Checked((string)entry.Key, entry.Value)).ToArray();
        for (int at = 0; at < values.Length; at++) resource.Store(values[at].Item1, values[at].Item2, true, continues: at + 1 < values.Length);
        if (resource.State == ClusterResourceState.Online)
            WriteWarning($"The properties were stored, but not all changes will take effect until {resource.Name} is taken offline and then online again.");

        (string, object) Checked(string name, object value)
        {
            var old = resource.Parameters.FirstOrDefault(one => one.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
            if (old == null) return Create ? (name, value) : throw new Refusal($"The resource '{resource.Name}' has no parameter '{name}'. Check the name, or use -Create.");
            return (old.Name, Delete ? null : LanguagePrimitives.ConvertTo(value, old.Value.GetType()));
        }
    }
}
