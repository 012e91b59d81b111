// The drive HKLM: of the node on which a command runs. With a provider, the built-in cmdlets work unchanged.
using System;
using System.Collections.Generic;
using System.Collections.ObjectModel;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Provider;
using System.Text.RegularExpressions;
using Microsoft.Win32;

namespace Microsoft.FailoverClusters.PowerShell;

/// One key, with the members of Microsoft.Win32.RegistryKey that scripts use.
public class RegistryItem(string node, string path, bool isWritable = true)
{
    internal const string Hive = "HKEY_LOCAL_MACHINE";
    private const string Version = @"SOFTWARE\Microsoft\Windows NT\CurrentVersion";
    private const string RebootPending = @"SOFTWARE\Microsoft\Windows\CurrentVersion\Component Based Servicing\RebootPending";

    private static readonly Dictionary<string, string> Variables = new(StringComparer.OrdinalIgnoreCase)
    {
        ["ProgramFiles"] = @"C:\Program Files", ["ProgramW6432"] = @"C:\Program Files", ["SystemDrive"] = "C:", ["SystemRoot"] = @"C:\Windows", ["windir"] = @"C:\Windows",
    };

    private Fields Host => Mirror.Machines.Get(node).Values;
    private IEnumerable<string> Keys => Host.Texts("Keys").Concat([Version, @"SOFTWARE\Classes\AppID", @"SOFTWARE\Wow6432Node\Microsoft", "SYSTEM"])
        .Concat(Host.Is("RestartPending") ? [RebootPending] : []);
    private Fields Build => new() { ["Key"] = Version, ["Name"] = "CurrentBuildNumber", ["Type"] = "String", ["Text"] = $"{Mirror.Nodes[node].Values["BuildNumber"]}" };
    private IEnumerable<Fields> Entries => Host.Each("Entries").Append(Build).Where(one => Paths.Same(one.Text("Key"), path)).DistinctBy(one => one.Text("Name"));
    private Fields Entry(string name) => Entries.FirstOrDefault(one => Paths.Same(one.Text("Name"), name ?? ""));

    internal bool Exists => Keys.Any(key => Paths.IsAtOrBelow(key, path));
    internal void Ask(string verb, string name = null, RegistryValueKind type = 0, string text = null) =>
        Machine.On<Fields>([node], () => isWritable
            ? [Session.Ask(verb, new { key = path, name, type, text })]
            : throw new UnauthorizedAccessException("Cannot write to the registry key."));

    public string Name => $@"{Hive}\{path}".TrimEnd('\\');
    public string[] Property => GetValueNames().Select(name => name == "" ? "(default)" : name).ToArray();
    public int SubKeyCount => GetSubKeyNames().Length;
    public int ValueCount => Entries.Count();
    public string[] GetSubKeyNames() => Paths.Children(Keys, path);
    public string[] GetValueNames() => Entries.Select(one => one.Text("Name")).ToArray();
    public RegistryValueKind GetValueKind(string name) => Enum.Parse<RegistryValueKind>(Entry(name).Text("Type"));
    public RegistryItem OpenSubKey(string name, bool writable = false) => new RegistryItem(node, $@"{path}\{name}".Trim('\\'), writable) is { Exists: true } key ? key : null;
    public override string ToString() => Name;

    public object GetValue(string name, object missing = null, RegistryValueOptions options = 0) => Entry(name)?.Text("Text") is not string text ? missing : GetValueKind(name) switch
    {
        RegistryValueKind.DWord => (int)uint.Parse(text),
        RegistryValueKind.QWord => BitConverter.ToInt64(Convert.FromHexString(text)),
        RegistryValueKind.Binary => Convert.FromHexString(text),
        RegistryValueKind.MultiString => text == "" ? new string[0] : text.Split('\n'),
        RegistryValueKind.ExpandString when options == RegistryValueOptions.None =>
            Regex.Replace(text, "%(\\w+)%", found => Variables.GetValueOrDefault(found.Groups[1].Value, found.Value)),
        _ => text,
    };

    public void SetValue(string name, object value, RegistryValueKind kind = RegistryValueKind.Unknown)
    {
        if (value is PSObject wrapped) value = wrapped.BaseObject;
        if (kind == RegistryValueKind.Unknown) kind = value switch
        {
            int or uint => RegistryValueKind.DWord,
            long or ulong => RegistryValueKind.QWord,
            byte[] => RegistryValueKind.Binary,
            object[] => RegistryValueKind.MultiString,
            _ => RegistryValueKind.String,
        };
        Ask("set-value", name, kind, kind switch
        {
            RegistryValueKind.DWord => $"{(uint)LanguagePrimitives.ConvertTo<long>(value)}",
            RegistryValueKind.QWord => Convert.ToHexString(BitConverter.GetBytes(LanguagePrimitives.ConvertTo<long>(value))).ToLower(),
            RegistryValueKind.Binary => Convert.ToHexString(LanguagePrimitives.ConvertTo<byte[]>(value)).ToLower(),
            RegistryValueKind.MultiString => string.Join('\n', LanguagePrimitives.ConvertTo<string[]>(value)),
            _ => LanguagePrimitives.ConvertTo<string>(value),
        });
    }

    public void DeleteValue(string name) => Ask("delete-value", Entry(name)?.Text("Name") ?? throw Missing(name));

    internal Refusal Missing(string name) => new($"Property {name} does not exist at path {Name}.", "System.Management.Automation.PSArgumentException", ErrorCategory.InvalidArgument);
}

public class ValueKindParameter
{
    [Parameter] public RegistryValueKind Type { get; set; }
}

[CmdletProvider("Registry", ProviderCapabilities.ShouldProcess)]
public class RegistryProvider : NodeProvider, IDynamicPropertyCmdletProvider
{
    protected override Collection<PSDriveInfo> InitializeDefaultDrives() => [new("HKLM", ProviderInfo, RegistryItem.Hive, "The registry of the simulated node", null)];

    private static RegistryItem Key(string path) =>
        new(Machine.Local.ObjectName, Regex.Replace(Paths.Plain(path), $@"^({RegistryItem.Hive}|HKLM:?)\\?", "", RegexOptions.IgnoreCase));
    private static RegistryItem Existing(string path) => Key(path) is { Exists: true } key ? key : throw NotFound(path);
    private static string Stored(string name) => Paths.Same(name, "(default)") ? "" : name;

    protected override bool ItemExists(string path) => Key(path).Exists;
    protected override bool IsItemContainer(string path) => ItemExists(path);
    protected override object Item(string path) => Existing(path).OpenSubKey("");
    protected override string[] Children(string path) => Key(path).GetSubKeyNames();

    protected override void NewItem(string path, string type, object value) => Change(path, () =>
    {
        if (ItemExists(path) && !Force) throw new Refusal("A key in this path already exists.", "System.IO.IOException", ErrorCategory.ResourceExists);
        if (!ItemExists(Paths.Parent(path)) && !Force) throw NotFound(Paths.Parent(path));
        // -Force replaces a key with an empty one.
        if (ItemExists(path)) Key(path).Ask("delete-key");
        Key(path).Ask("create-key");
        if (value != null) Key(path).SetValue("", value);
        WriteItemObject(Key(path), path, true);
    });

    protected override void RemoveItem(string path, bool recurse) => Change(path, () => Existing(path).Ask("delete-key"));
    protected override void SetItem(string path, object value) => Change(path, () => Existing(path).SetValue("", value));

    public void GetProperty(string path, Collection<string> names) => Try(path, () =>
    {
        var (key, found) = (Existing(path), new PSObject());
        foreach (string name in key.Property.Where(name => names is not { Count: > 0 } || names.Any(pattern => SimulatedCmdlet.IsMatch(pattern, name))))
            found.Properties.Add(new PSNoteProperty(name, key.GetValue(Stored(name))));
        if (found.Properties.Any()) WritePropertyObject(found, path);
        if (names?.FirstOrDefault(name => !WildcardPattern.ContainsWildcardCharacters(name) && found.Properties[name] == null) is string missing) throw key.Missing(missing);
    });

    public void SetProperty(string path, PSObject values) => Change(path, () =>
    {
        var (key, kind) = (Existing(path), (DynamicParameters as ValueKindParameter)?.Type ?? RegistryValueKind.Unknown);
        foreach (var (name, value) in values.Properties.Select(one => (Stored(one.Name), one.Value)))
            key.SetValue(name, value, kind == RegistryValueKind.Unknown && key.GetValue(name) != null ? key.GetValueKind(name) : kind);
        WritePropertyObject(values, path);
    });

    public void NewProperty(string path, string name, string type, object value) => Change(path, () =>
    {
        if (Existing(path).GetValue(Stored(name)) != null && !Force) throw new Refusal("The property already exists.", "System.IO.IOException", ErrorCategory.ResourceExists);
        Key(path).SetValue(Stored(name), value, string.IsNullOrEmpty(type) ? RegistryValueKind.Unknown : Enum.Parse<RegistryValueKind>(type, true));
        var written = new PSObject();
        written.Properties.Add(new PSNoteProperty(name, Key(path).GetValue(Stored(name))));
        WritePropertyObject(written, path);
    });

    public void ClearProperty(string path, Collection<string> names) => Change(path, () => names.ToList().ForEach(name => Existing(path).SetValue(Stored(name), "")));
    public void RemoveProperty(string path, string name) => Change(path, () => Existing(path).DeleteValue(Stored(name)));
    public void RenameProperty(string path, string from, string to) => MoveProperty(path, from, path, to);
    public void CopyProperty(string from, string name, string to, string toName) => Change(to, () => Copy(Existing(from), name, Existing(to), toName));
    public void MoveProperty(string from, string name, string to, string toName) => Change(to, () => { Copy(Existing(from), name, Existing(to), toName); Key(from).DeleteValue(name); });
    private static void Copy(RegistryItem from, string name, RegistryItem to, string toName) => to.SetValue(toName, from.GetValue(name, null, RegistryValueOptions.DoNotExpandEnvironmentNames) ?? throw from.Missing(name), from.GetValueKind(name));

    public object SetPropertyDynamicParameters(string path, PSObject value) => new ValueKindParameter();
    public object GetPropertyDynamicParameters(string path, Collection<string> names) => null;
    public object ClearPropertyDynamicParameters(string path, Collection<string> names) => null;
    public object NewPropertyDynamicParameters(string path, string name, string type, object value) => null;
    public object RemovePropertyDynamicParameters(string path, string name) => null;
    public object RenamePropertyDynamicParameters(string path, string from, string to) => null;
    public object CopyPropertyDynamicParameters(string from, string name, string to, string toName) => null;
    public object MovePropertyDynamicParameters(string from, string name, string to, string toName) => null;
}
