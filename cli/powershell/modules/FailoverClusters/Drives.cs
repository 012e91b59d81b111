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
    private static string Base64Of(string path) => At(path).FirstOrDefault()?.Text("Bytes");
    private static string TextOf(string path) => Base64Of(path) is string bytes ? Decode(Convert.FromBase64String(bytes)) : At(path).FirstOrDefault()?.Text("Text");
    private static string Decode(byte[] bytes) => new StreamReader(new MemoryStream(bytes)).ReadToEnd();
    private static byte[] Encode(string text, bool utf16) => utf16 ? System.Text.Encoding.Unicode.GetBytes($"\uFEFF{text}") : System.Text.Encoding.UTF8.GetBytes(text);

    /// A package, or a file that was written as bytes. The estate keeps every other file as a configuration of SSIS.
    private static bool IsData(string path) => Base64Of(path) != null || path.EndsWith(".dtsx", StringComparison.OrdinalIgnoreCase);
    private static void Ask(string verb, string path, string text = null, bool utf16 = false) => Session.Ask(verb, new { path = Paths.Plain(path), text, utf16 });
    private static string InFolder(string path) => Exists(Paths.Parent(path)) ? path : throw NotFound(Paths.Parent(path));

    private static void Write(string path, string text, bool utf16 = false)
    {
        if (IsData(path)) Write(path, Encode(text, utf16));
        else Ask("write-file", InFolder(path), text, utf16);
    }

    private static void Write(string path, byte[] bytes)
    {
        if (TextOf(path) != null && !IsData(path)) Write(path, Decode(bytes), bytes is [0xFF, 0xFE, ..]);
        else Ask("write-data", InFolder(path), Convert.ToBase64String(bytes));
    }

    protected override bool ItemExists(string path) => Exists(path);
    protected override bool IsItemContainer(string path) => Exists(path) && TextOf(path) == null;
    protected override object Item(string path) => Exists(path) ? new DriveItem(Paths.Plain(path), TextOf(path) == null ? 0 : BytesOf(path).Length) : throw NotFound(path);
    protected override string[] Children(string path) => Paths.Children(All, Paths.Plain(path));
    protected override object GetChildItemsDynamicParameters(string path, bool recurse) => new ListingParameters();

    protected override bool IsListed(string path) => (string.IsNullOrEmpty(Filter) || SimulatedCmdlet.IsMatch(Filter, GetChildName(path)))
        && !(DynamicParameters is ListingParameters only && (IsItemContainer(path) ? only.File : only.Directory));

    protected override void NewItem(string path, string type, object value) => Change(path, () =>
    {
        if (Exists(path) && !Force) throw new Refusal($"An item with the name {Paths.Plain(path)} already exists.", "DirectoryExist", ErrorCategory.ResourceExists);
        if (SimulatedCmdlet.IsMatch("d*", type ?? "")) { if (!Exists(path)) Ask("create-folder", path); }
        else if (Force && IsData(path)) Ask("write-data", path, Convert.ToBase64String(Encode($"{value}", false)));
        else if (Force) Ask("write-file", path, $"{value}");
        else Write(path, $"{value}");
        GetItem(path);
    });

    protected override void RemoveItem(string path, bool recurse) => Change(path, () => Ask(IsItemContainer(path) ? "delete-folder" : IsData(path) ? "delete-data" : "delete-file", path));
    protected override void CopyItem(string path, string to, bool recurse) => Change(to, () => Copy(path, to, recurse));
    protected override void MoveItem(string path, string to) => Change(to, () => { Copy(path, to, true); RemoveItem(path, true); });

    protected override void RenameItem(string path, string name) => Try(path, () =>
    {
        string to = $"{Paths.Parent(path)}/{GetChildName(name)}";
        if (Exists(to)) throw new Refusal("Cannot create a file when that file already exists.", "RenameItemIOError", ErrorCategory.WriteError);
        MoveItem(path, to);
    });

    private void Copy(string path, string to, bool recurse)
    {
        if (IsItemContainer(to)) to = MakePath(to, GetChildName(path));
        if (Paths.IsAtOrBelow(Paths.Plain(to), Paths.Plain(path))) throw new Refusal($"Cannot copy {Paths.Plain(path)} into itself.");
        if (TextOf(path) != null && IsData(path)) { Write(to, BytesOf(path)); return; }
        if (TextOf(path) is string text) { Write(to, text); return; }
        Ask("create-folder", to);
        foreach (string name in recurse ? Children(path) : []) Copy(MakePath(path, name), to, true);
    }

    private ContentParameters Options => DynamicParameters as ContentParameters ?? new();
    public IContentReader GetContentReader(string path) => new Reader(Paths.Same(Options.Encoding, "Byte") ? (IEnumerable)BytesOf(path) : LinesOf(TextOf(path) ?? throw NotFound(path)));
    public IContentWriter GetContentWriter(string path) => Paths.Same(Options.Encoding, "Byte") ? new ByteWriter(InFolder(path)) : new Writer(InFolder(path), Options);
    public object GetContentReaderDynamicParameters(string path) => new ContentParameters();
    public object GetContentWriterDynamicParameters(string path) => new ContentParameters();
    public object ClearContentDynamicParameters(string path) => null;

    public void ClearContent(string path)
    {
        // Set-Content clears first. Its writer replaces the file in one step.
        if (DynamicParameters is not ContentParameters && TextOf(path) != null) Change(path, () => Write(path, ""));
    }

    private string[] LinesOf(string text) => text == "" ? [] : Options.Raw ? [text] : Regex.Split(Regex.Replace(text, @"\r?\n\z", ""), @"\r?\n");

    public static byte[] BytesOf(string path) =>
        Base64Of(path) is string bytes ? Convert.FromBase64String(bytes) : Encode(TextOf(path) ?? throw NotFound(path), At(path).First().Is("Utf16"));

    private sealed class Reader(IEnumerable content) : IContentReader
    {
        private readonly Queue<object> lines = new(content.Cast<object>());

        public IList Read(long count) => Enumerable.Range(0, count > 0 ? (int)Math.Min(count, lines.Count) : lines.Count).Select(_ => lines.Dequeue()).ToArray();
        public void Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();
        public void Close() { }
        public void Dispose() { }
    }

    private sealed class ByteWriter(string path) : IContentWriter
    {
        private List<byte> bytes = [];

        public IList Write(IList values)
        {
            foreach (object value in values)
            {
                bytes.AddRange((value is PSObject wrapped ? wrapped.BaseObject : value) switch
                {
                    byte one => new[] { one },
                    byte[] several => several,
                    _ => throw new ArgumentException("Cannot proceed with byte encoding. When using byte encoding the content must be of type byte."),
                });
            }
            return values;
        }

        public void Seek(long offset, SeekOrigin origin) => bytes = origin == SeekOrigin.End && Exists(path) ? [.. BytesOf(path)] : [];
        public void Dispose() { }

        public void Close()
        {
            if (bytes != null) DriveProvider.Write(path, bytes.ToArray());
            bytes = null;
        }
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
