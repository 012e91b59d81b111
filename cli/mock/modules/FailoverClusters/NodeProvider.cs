// What the registry and the drives of a node share.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Provider;

namespace Microsoft.FailoverClusters.PowerShell;

internal static class Paths
{
    /// PowerShell on Linux hands over / between the parts of a path, whatever the script wrote.
    public static string Plain(string path) => string.Join('\\', path.Split(new[] { '/', '\\' }, StringSplitOptions.RemoveEmptyEntries));
    public static string Parent(string path) => string.Join('\\', Plain(path).Split('\\').SkipLast(1));
    public static bool Same(string one, string other) => string.Equals(one, other, StringComparison.OrdinalIgnoreCase);
    public static bool IsAtOrBelow(string path, string root) => root == "" || $@"{path}\".StartsWith($@"{root}\", StringComparison.OrdinalIgnoreCase);

    public static string[] Children(IEnumerable<string> all, string root) => all.Where(path => path.Length > root.Length && IsAtOrBelow(path, root))
        .Select(path => path[root.Length..].TrimStart('\\').Split('\\')[0]).Distinct(StringComparer.OrdinalIgnoreCase).Order().ToArray();
}

public abstract class NodeProvider : NavigationCmdletProvider
{
    protected abstract object Item(string path);
    protected abstract string[] Children(string path);
    protected virtual bool IsListed(string path) => true;

    internal static Refusal NotFound(string path) => new($"Cannot find path '{Paths.Plain(path)}' because it does not exist.", "PathNotFound", ErrorCategory.ObjectNotFound);

    protected void Try(string path, Action action)
    {
        try { action(); }
        catch (Refusal refusal) { WriteError(new ErrorRecord(new IOException(refusal.Message), refusal.Id, refusal.Category, path)); }
        catch (IOException failure) { WriteError(new ErrorRecord(failure, "IOError", ErrorCategory.WriteError, path)); }
    }

    protected void Change(string path, Action action)
    {
        if (ShouldProcess(Paths.Plain(path))) Try(path, action);
    }

    protected override bool IsValidPath(string path) => true;
    protected override bool HasChildItems(string path) => Children(path).Length > 0;
    protected override void GetItem(string path) => Try(path, () => WriteItemObject(Item(path), path, IsItemContainer(path)));

    protected override void GetChildItems(string path, bool recurse)
    {
        foreach (string child in Children(path).Select(name => MakePath(path, name)))
        {
            if (IsListed(child)) GetItem(child);
            if (recurse) GetChildItems(child, true);
        }
    }

    protected override void GetChildNames(string path, ReturnContainers containers)
    {
        foreach (string name in Children(path)) WriteItemObject(name, MakePath(path, name), IsItemContainer(MakePath(path, name)));
    }
}
