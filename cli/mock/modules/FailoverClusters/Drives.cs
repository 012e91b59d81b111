// The drives C: to Z: of the node on which a command runs. A clustered disk is there only while it is online on that node.
using System.Collections.ObjectModel;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Provider;
using System.Text;

namespace Microsoft.FailoverClusters.PowerShell;

/// A file or folder, with the members of FileInfo that scripts use.
public class DriveItem
{
    private readonly NodeDisk disk = NodeDisk.Local;

    internal DriveItem(string path)
    {
        FullName = Paths.Plain(path);
        Length = disk.IsFile(path) ? disk.Peek(path).Length : 0;
        Attributes = disk.IsFile(path) ? FileAttributes.Archive : FileAttributes.Directory | (disk.IsMountPoint(path) ? FileAttributes.ReparsePoint : 0);
    }

    public string FullName { get; private set; }
    public long Length { get; }
    public string Name => FullName.Split('\\').Last();
    public string Extension => Path.GetExtension(Name);
    [Hidden] public string DirectoryName => Paths.Parent(FullName);
    [Hidden] public FileAttributes Attributes { get; }
    public override string ToString() => FullName;

    public Stream Open(FileMode mode, FileAccess access = FileAccess.ReadWrite, FileShare share = FileShare.None) => new NodeStream(disk, FullName, mode, access, share);
    public Stream OpenRead() => Open(FileMode.Open, FileAccess.Read, FileShare.Read);
    public Stream OpenWrite() => Open(FileMode.OpenOrCreate, FileAccess.Write);

    public void MoveTo(string path)
    {
        disk.Move(FullName, path);
        FullName = Paths.Plain(path);
    }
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

    private static NodeDisk Disk => NodeDisk.Local;
    public static byte[] BytesOf(string path) => Disk.Read(path);

    protected override bool ItemExists(string path) => Disk.Exists(path);
    protected override bool IsItemContainer(string path) => Disk.IsFolder(path);
    protected override object Item(string path) => Disk.Exists(path) ? new DriveItem(path) : throw NotFound(path);
    protected override string[] Children(string path) => Disk.Children(path);
    protected override object GetChildItemsDynamicParameters(string path, bool recurse) => new ListingParameters();

    protected override bool IsListed(string path) => (string.IsNullOrEmpty(Filter) || SimulatedCmdlet.IsMatch(Filter, GetChildName(path)))
        && !(DynamicParameters is ListingParameters only && (IsItemContainer(path) ? only.File : only.Directory));

    protected override void NewItem(string path, string type, object value) => Change(path, () =>
    {
        if (Disk.Exists(path) && !Force) throw new Refusal($"An item with the name {Paths.Plain(path)} already exists.", "DirectoryExist", ErrorCategory.ResourceExists);

        bool isFolder = SimulatedCmdlet.IsMatch("d*", type ?? "");
        if (isFolder || Force) Disk.CreateFolder(isFolder ? path : Paths.Parent(path));
        if (!isFolder) Disk.Write(path, Encoding.UTF8.GetBytes($"{value}"), isText: value != null);
        GetItem(path);
    });

    protected override void RemoveItem(string path, bool recurse) => Change(path, () => Disk.Delete(path));
    protected override void CopyItem(string path, string to, bool recurse) => Change(to, () => Disk.Copy(path, Destination(path, to), recurse));
    protected override void MoveItem(string path, string to) => Change(to, () => Disk.Move(path, Destination(path, to), Force));
    protected override void RenameItem(string path, string name) => Change(path, () => Disk.Move(path, $"{Paths.Parent(path)}/{GetChildName(name)}"));
    private string Destination(string path, string to) => IsItemContainer(to) ? MakePath(to, GetChildName(path)) : to;

    private ContentParameters Options => DynamicParameters as ContentParameters ?? new();
    public IContentReader GetContentReader(string path) => new ContentReader(Disk.Read(path, FileShare.ReadWrite), Options);
    public IContentWriter GetContentWriter(string path) => new ContentWriter(Disk, path, Options, save => Try(path, save));
    public object GetContentReaderDynamicParameters(string path) => new ContentParameters();
    public object GetContentWriterDynamicParameters(string path) => new ContentParameters();
    public object ClearContentDynamicParameters(string path) => null;

    public void ClearContent(string path)
    {
        // Set-Content clears first. Its writer replaces the file in one step.
        if (DynamicParameters is not ContentParameters && Disk.IsFile(path)) Change(path, () => Disk.Write(path, []));
    }
}
