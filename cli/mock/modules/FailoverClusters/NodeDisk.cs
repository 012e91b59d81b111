// The files and folders that one node sees. The provider, the streams and [IO.File] all end here.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell;

internal class NodeDisk(string node)
{
    /// In Base64, a file must fit into one request to `callboard serve`.
    private const int MaxFileBytes = 10 << 20;
    /// A larger file is no configuration of SSIS, and would only slow down the simulation.
    private const int MaxConfigurationBytes = 1 << 20;
    /// An estate does not say how large a disk is.
    public const long FreeBytes = 100L << 30;

    /// The entries that `serve` has sent for a path, and the names below it.
    private record Place(List<Fields> Entries, SortedSet<string> Children);

    private static readonly ConditionalWeakTable<Fields, Dictionary<string, Place>> indexes = new();

    public static NodeDisk Local => new(Machine.Local.ObjectName);
    public static bool IsNodePath(string path) => path != null && Regex.IsMatch(path, @"^[C-Zc-z]:([\\/]|$)");

    public string Node => node;
    private Dictionary<string, Place> Index => indexes.GetValue(Mirror.Machines.Get(node).Values, BuildIndex);

    private static Dictionary<string, Place> BuildIndex(Fields machine)
    {
        var index = new Dictionary<string, Place>(StringComparer.OrdinalIgnoreCase);
        Place Add(string path)
        {
            if (index.TryGetValue(path, out var known)) return known;
            if (path != "") Add(Paths.Parent(path)).Children.Add(path.Split('\\')[^1]);
            return index[path] = new([], new(StringComparer.OrdinalIgnoreCase));
        }

        foreach (var entry in machine.Each("Contents")) Add(Paths.Plain(entry.Text("Path"))).Entries.Add(entry);
        foreach (string path in machine.Text("Drives").Select(letter => $"{letter}:").Concat([@"C:\Program Files", @"C:\Windows\Temp"])) Add(path);
        return index;
    }

    public IEnumerable<Fields> At(string path) => Index.GetValueOrDefault(Paths.Plain(path))?.Entries ?? [];
    public string[] Children(string path) => Index.GetValueOrDefault(Paths.Plain(path))?.Children.ToArray() ?? [];
    public IEnumerable<string> Volumes => Children("").Concat(Index.Keys.Where(IsMountPoint));

    public bool Exists(string path) => Index.ContainsKey(Paths.Plain(path));
    public bool IsFile(string path) => ContentOf(path) != null;
    public bool IsFolder(string path) => Exists(path) && !IsFile(path);
    public bool IsMountPoint(string path) => At(path).Any(one => one.Is("IsMountPoint"));

    /// Whether the simulation has the text of a file, so that SSIS can load it as its configuration.
    public bool IsConfiguration(string path) => !IsPackage(path) && At(path).Any(one => one.ContainsKey("Text"));
    private static bool IsPackage(string path) => path.EndsWith(".dtsx", StringComparison.OrdinalIgnoreCase);

    /// A file that has both bytes and text lists its bytes first.
    private Fields ContentOf(string path) => At(path).FirstOrDefault(one => one.ContainsKey("Bytes") || one.ContainsKey("Text"));

    /// Returns the bytes of a file, even if another program has locked it.
    public byte[] Peek(string path)
    {
        var file = ContentOf(path) ?? throw new FileNotFoundException($"Could not find file '{Paths.Plain(path)}'.");
        if (file.Text("Bytes") is string bytes) return Convert.FromBase64String(bytes);
        return file.Is("Utf16") ? Encoding.Unicode.GetBytes($"\uFEFF{file.Text("Text")}") : Encoding.UTF8.GetBytes(file.Text("Text"));
    }

    public byte[] Read(string path, FileShare share = FileShare.Read)
    {
        NodeStream.RequireShared(this, path, FileAccess.Read, share);
        return Peek(path);
    }

    public void Write(string path, byte[] bytes, bool isText = false)
    {
        RequireWritable(path);
        Store(path, bytes, isText);
    }

    /// Saves the bytes of a file that the caller has opened for writing.
    public void Store(string path, byte[] bytes, bool isText = false)
    {
        RequireSize(path, bytes.Length);
        bool mayBeConfiguration = (isText && !IsPackage(path)) || path.EndsWith(".ini.xml", StringComparison.OrdinalIgnoreCase);
        bool isConfiguration = IsConfiguration(path) || (mayBeConfiguration && bytes.Length <= MaxConfigurationBytes);
        Ask(isConfiguration ? "write-configuration" : "write-data", path, Convert.ToBase64String(bytes));
    }

    public void CreateFolder(string path)
    {
        RequireLegalName(path);
        for (string part = Paths.Plain(path); part != ""; part = Paths.Parent(part))
            if (IsFile(part)) throw new IOException($"Cannot create '{part}' because a file with the same name already exists.");
        if (!Exists(path)) Ask("create-folder", path);
    }

    public void Delete(string path)
    {
        NodeStream.RequireDeletable(this, path);
        Ask(IsFolder(path) ? "delete-folder" : IsConfiguration(path) ? "delete-file" : "delete-data", path);
    }

    public void Copy(string path, string to, bool recurse)
    {
        if (Paths.IsAtOrBelow(Paths.Plain(to), Paths.Plain(path))) throw new IOException($"Cannot copy {Paths.Plain(path)} into itself.");
        if (!IsFolder(path)) { Write(to, Read(path, FileShare.ReadWrite), IsConfiguration(path)); return; }

        CreateFolder(to);
        foreach (string name in recurse ? Children(path) : []) Copy($@"{path}\{name}", $@"{to}\{name}", true);
    }

    public void Move(string path, string to, bool overwrite = false)
    {
        if (Exists(to) && !overwrite) throw new IOException("Cannot create a file when that file already exists.");
        NodeStream.RequireDeletable(this, path);
        Copy(path, to, true);
        Delete(path);
    }

    public void RequireWritable(string path, FileShare share = FileShare.Read)
    {
        RequireLegalName(path);
        if (!IsFolder(Paths.Parent(path))) throw new DirectoryNotFoundException($"Cannot find path '{Paths.Parent(path)}' because it does not exist.");
        if (IsFolder(path)) throw new IOException($"Access to the path '{Paths.Plain(path)}' is denied, because it is a folder.");
        NodeStream.RequireShared(this, path, FileAccess.Write, share);
    }

    public static bool Fits(long length) => length <= MaxFileBytes;

    public static void RequireSize(string path, long length)
    {
        if (!Fits(length)) throw new IOException($"'{Paths.Plain(path)}' is too large: the simulated cluster holds files of up to {MaxFileBytes >> 20} MB.");
    }

    private static void RequireLegalName(string path)
    {
        if (Regex.IsMatch(Paths.Plain(path)[2..], @"[<>:""|?*\x00-\x1F]|[^\\]{256}")) throw new IOException($"The name '{Paths.Plain(path)}' is not valid in Windows.");
    }

    private void Ask(string verb, string path, string text = null) =>
        Machine.On<Fields>([node], () => [Session.Ask(verb, new { path = Paths.Plain(path), text })]);
}
