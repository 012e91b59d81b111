// The classes that scripts get for [IO.File], [IO.Directory] and [IO.DriveInfo]. To the real ones, D:\a.txt is a file name in the current folder.
// Forwarders.ps1 writes the methods of File and Directory: they call the real class, or NodeIO for a path with a drive letter.
using System;
using System.IO;
using System.Linq;
using System.Reflection;

namespace Microsoft.FailoverClusters.PowerShell;

public static partial class NodeIO
{
    public class DriveInfo(string name)
    {
        private readonly System.IO.DriveInfo real = NodeDisk.IsNodePath(name) || name.Length == 1 && name != "/" ? null : new(name);

        public static DriveInfo[] GetDrives() => [.. NodeDisk.Local.Children("").Select(root => new DriveInfo(root))];
        public string Name => real?.Name ?? $@"{name[0]}:\";
        public bool IsReady => real?.IsReady ?? NodeDisk.Local.Exists(Name);
        public long AvailableFreeSpace => real?.AvailableFreeSpace ?? Space;
        public long TotalFreeSpace => real?.TotalFreeSpace ?? Space;
        public long TotalSize => real?.TotalSize ?? Space;
        private long Space => IsReady ? NodeDisk.FreeBytes : throw new DriveNotFoundException($"Could not find the drive '{Name}'.");
    }

    /// Runs a method, such as "File.Open", on the drives of the current node.
    private static object Call(string method, object[] arguments)
    {
        var disk = NodeDisk.Local;
        string path = (string)arguments[0];
        Stream Open(FileMode mode, FileAccess access, FileShare share = FileShare.None) => new NodeStream(disk, path, mode, access, share);

        switch (method, arguments)
        {
            case ("Directory.Exists", _): return disk.IsFolder(path);
            case ("Directory.CreateDirectory", _): disk.CreateFolder(path); return new DriveItem(path);
            case ("File.Exists", _): return disk.IsFile(path);
            case ("File.Delete", _) when !disk.IsFolder(path): if (disk.IsFile(path)) disk.Delete(path); return null;
            case ("File.Create", _): return Open(FileMode.Create, FileAccess.ReadWrite);
            case ("File.OpenRead", _): return Open(FileMode.Open, FileAccess.Read, FileShare.Read);
            case ("File.OpenWrite", _): return Open(FileMode.OpenOrCreate, FileAccess.Write);
            case ("File.Open", [_, FileMode mode]): return Open(mode, mode == FileMode.Append ? FileAccess.Write : FileAccess.ReadWrite);
            case ("File.Open", [_, FileMode mode, FileAccess access]): return Open(mode, access);
            case ("File.Open", [_, FileMode mode, FileAccess access, FileShare share]): return Open(mode, access, share);
            case ("File.Move" or "File.Copy", [_, string to, ..]) when NodeDisk.IsNodePath(path) && NodeDisk.IsNodePath(to):
                if (disk.Exists(to) && arguments is not [_, _, true]) throw new IOException($"The file '{to}' already exists.");
                if (method == "File.Move") disk.Move(path, to, true); else disk.Copy(path, to, false);
                return null;
            case ("File.ReadAllBytes" or "File.ReadAllText" or "File.ReadAllLines", _):
                using (var scratch = ScratchFile.Of(path)) return CallReal(method, scratch, arguments);
            case ("File.WriteAllBytes" or "File.WriteAllText" or "File.WriteAllLines" or "File.AppendAllText" or "File.AppendAllLines", _):
                using (var scratch = new ScratchFile(disk.IsFile(path) ? disk.Peek(path) : []))
                {
                    CallReal(method, scratch, arguments);
                    disk.Write(path, scratch.Bytes, isText: method != "File.WriteAllBytes");
                    return null;
                }
            default: throw new NotSupportedException($"The simulated cluster does not support this call of {method} on the drives of a node.");
        }
    }

    private static object CallReal(string method, ScratchFile scratch, object[] arguments) => typeof(System.IO.File).InvokeMember(
        method.Split('.')[1], BindingFlags.InvokeMethod | BindingFlags.Public | BindingFlags.Static, null, null, [scratch.Path, .. arguments[1..]]);
}
