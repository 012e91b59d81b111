// The drives C: to Z: of the node on which a command runs. A clustered disk is there only while it is online on that node.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Collections.ObjectModel;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Provider;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell;

public record DriveItem(string FullName, long Length)
{
    public string Name => FullName.Split('\\').Last();
    public string Extension => System.IO.Path.GetExtension(Name);
    public override string ToString() => FullName;
}

public class ContentParameters
{
    [Parameter] public string Encoding { get; set; }
    [Parameter] public SwitchParameter Raw { get; set; }
    [Parameter] public SwitchParameter NoNewline { get; set; }
}

public class ListingParameters
{
    [Parameter] public SwitchParameter File { get; set; }
    [Parameter] public SwitchParameter Directory { get; set; }
}

[CmdletProvider("NodeDrive", ProviderCapabilities.ShouldProcess | ProviderCapabilities.Filter)]
public class DriveProvider : NodeProvider, IContentCmdletProvider
{
    protected override Collection<PSDriveInfo> InitializeDefaultDrives() =>
        [.. "CDEFGHIJKLMNOPQRSTUVWXYZ".Select(letter => new PSDriveInfo($"{letter}", ProviderInfo, $"{letter}:/", "A drive of the simulated node", null))];

    private static IEnumerable<Fields> Contents => Machine.Local.Values.Each("Contents");
    private static IEnumerable<string> All => Contents.Select(one => one.Text("Path"))
        .Concat(Machine.Local.Values.Text("Drives").Select(letter => $"{letter}:")).Concat([@"C:\Program Files", @"C:\Windows\Temp"]);

    internal static IEnumerable<Fields> At(string path) => Contents.Where(one => Paths.Same(one.Text("Path"), Paths.Plain(path)));
    internal static bool Exists(string path) => All.Any(known => Paths.IsAtOrBelow(known, Paths.Plain(path)));
    private static string TextOf(string path) => At(path).FirstOrDefault()?.Text("Text");
    private static void Ask(string verb, string path, string text = null, bool utf16 = false) => Session.Ask(verb, new { path = Paths.Plain(path), text, utf16 });
    private static void Write(string path, string text, bool utf16 = false) => Ask("write-file", InFolder(path), text, utf16);
    private static string InFolder(string path) => Exists(Paths.Parent(path)) ? path : throw NotFound(Paths.Parent(path));

    protected override bool ItemExists(string path) => Exists(path);
    protected override bool IsItemContainer(string path) => Exists(path) && TextOf(path) == null;
    protected override object Item(string path) => Exists(path) ? new DriveItem(Paths.Plain(path), TextOf(path)?.Length ?? 0) : throw NotFound(path);
    protected override string[] Children(string path) => Paths.Children(All, Paths.Plain(path));
    protected override object GetChildItemsDynamicParameters(string path, bool recurse) => new ListingParameters();

    protected override bool IsListed(string path) => (string.IsNullOrEmpty(Filter) || SimulatedCmdlet.IsMatch(Filter, GetChildName(path)))
        && !(DynamicParameters is ListingParameters only && (IsItemContainer(path) ? only.File : only.Directory));

    protected override void NewItem(string path, string type, object value) => Change(path, () =>
    {
        if (Exists(path) && !Force) throw new Refusal($"An item with the name {Paths.Plain(path)} already exists.", "DirectoryExist", ErrorCategory.ResourceExists);
        if (SimulatedCmdlet.IsMatch("d*", type ?? "")) { if (!Exists(path)) Ask("create-folder", path); }
        else if (Force) Ask("write-file", path, $"{value}");
        else Write(path, $"{value}");
        GetItem(path);
    });

    protected override void RemoveItem(string path, bool recurse) => Change(path, () => Ask(IsItemContainer(path) ? "delete-folder" : "delete-file", path));
    protected override void CopyItem(string path, string to, bool recurse) => Change(to, () => Copy(path, to, recurse));
    protected override void MoveItem(string path, string to) => Change(to, () => { Copy(path, to, true); RemoveItem(path, true); });
    protected override void RenameItem(string path, string name) => MoveItem(path, $"{Paths.Parent(path)}/{GetChildName(name)}");

    private void Copy(string path, string to, bool recurse)
    {
        if (IsItemContainer(to)) to = MakePath(to, GetChildName(path));
        if (Paths.IsAtOrBelow(Paths.Plain(to), Paths.Plain(path))) throw new Refusal($"Cannot copy {Paths.Plain(path)} into itself.");
        if (TextOf(path) is string text) { Write(to, text); return; }
        Ask("create-folder", to);
        foreach (string name in recurse ? Children(path) : []) Copy(MakePath(path, name), to, true);
    }

    private ContentParameters Options => DynamicParameters as ContentParameters ?? new();
    public IContentReader GetContentReader(string path) => new Reader(Paths.Same(Options.Encoding, "Byte") ? BytesOf(path) : LinesOf(TextOf(path) ?? throw NotFound(path)));
    public IContentWriter GetContentWriter(string path) => new Writer(InFolder(path), Options);
    public object GetContentReaderDynamicParameters(string path) => new ContentParameters();
    public object GetContentWriterDynamicParameters(string path) => new ContentParameters();
    public object ClearContentDynamicParameters(string path) => null;

    public void ClearContent(string path)
    {
        // Set-Content clears first. Its writer replaces the file in one step.
        if (DynamicParameters is not ContentParameters && TextOf(path) != null) Change(path, () => Write(path, ""));
    }

    private string[] LinesOf(string text) => text == "" ? [] : Options.Raw ? [text] : Regex.Split(Regex.Replace(text, @"\r?\n\z", ""), @"\r?\n");

    private static IEnumerable BytesOf(string path)
    {
        string text = TextOf(path) ?? throw NotFound(path);
        return At(path).First().Is("Utf16") ? System.Text.Encoding.Unicode.GetBytes($"\uFEFF{text}") : System.Text.Encoding.UTF8.GetBytes(text);
    }

    private sealed class Reader(IEnumerable content) : IContentReader
    {
        private readonly Queue<object> lines = new(content.Cast<object>());

        public IList Read(long count) => Enumerable.Range(0, count > 0 ? (int)Math.Min(count, lines.Count) : lines.Count).Select(_ => lines.Dequeue()).ToArray();
        public void Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();
        public void Close() { }
        public void Dispose() { }
    }

    private sealed class Writer(string path, ContentParameters options) : IContentWriter
    {
        private readonly System.Text.StringBuilder text = new();
        private bool isClosed;

        public IList Write(IList lines)
        {
            foreach (object line in lines) text.Append(line).Append(options.NoNewline ? "" : "\r\n");
            return lines;
        }

        /// Add-Content goes to the end.
        public void Seek(long offset, SeekOrigin origin) => text.Clear().Append(origin == SeekOrigin.End ? TextOf(path) : "");
        public void Dispose() { }

        public void Close()
        {
            if (isClosed) return;
            isClosed = true;
            DriveProvider.Write(path, text.ToString(), Paths.Same(options.Encoding, "Unicode"));
        }
    }
}

public record NodeCertificate(string Thumbprint, bool HasPrivateKey, DateTime NotAfter);

/// The drive Cert: has only the machine's personal store, with the certificates of SQL Server.
[CmdletProvider("Certificate", ProviderCapabilities.None)]
public class CertificateProvider : NodeProvider
{
    private const string Store = @"Cert:\LocalMachine\My";

    protected override Collection<PSDriveInfo> InitializeDefaultDrives() => [new("Cert", ProviderInfo, "Cert:/", "The certificates of the simulated node", null)];

    private static IEnumerable<Fields> Stored => Machine.Local.Values.ContainsKey("Certificates") ? Machine.Local.Values.Each("Certificates") : [];
    private static string PathOf(Fields certificate) => $@"{Store}\{certificate.Text("Thumbprint")}";
    private static Fields At(string path) => Stored.FirstOrDefault(one => Paths.Same(PathOf(one), Paths.Plain(path)));

    protected override bool IsItemContainer(string path) => Paths.IsAtOrBelow(Store, Paths.Plain(path));
    protected override bool ItemExists(string path) => IsItemContainer(path) || At(path) != null;
    protected override string[] Children(string path) => Paths.Children(Stored.Select(PathOf).Append(Store), Paths.Plain(path));

    protected override object Item(string path) => At(path) is Fields one
        ? new NodeCertificate(one.Text("Thumbprint"), one.Is("HasPrivateKey"), one.Is("IsExpired") ? DateTime.UnixEpoch : DateTime.MaxValue)
        : new DriveItem(Paths.Plain(path), 0);
}
