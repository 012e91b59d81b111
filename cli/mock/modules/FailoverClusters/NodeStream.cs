// An open file of a node. As in Windows, it locks out whatever its FileShare does not allow, but only within this process.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

public sealed class NodeStream : Stream
{
    private static readonly List<NodeStream> open = [];

    private readonly MemoryStream content = new();
    private readonly NodeDisk disk;
    private readonly FileAccess access;
    private readonly FileShare share;
    private bool isDirty;

    internal NodeStream(NodeDisk disk, string path, FileMode mode, FileAccess access, FileShare share)
    {
        (this.disk, this.access, this.share) = (disk, access, share);
        Name = Paths.Plain(path);
        bool isValid = mode == FileMode.Append ? access == FileAccess.Write : CanWrite || mode is FileMode.Open or FileMode.OpenOrCreate;
        if (!isValid) throw new ArgumentException($"Combining FileMode: {mode} with FileAccess: {access} is invalid.");

        bool exists = disk.IsFile(path);
        if (exists && mode == FileMode.CreateNew) throw new IOException($"The file '{Name}' already exists.");
        if (!exists && mode is FileMode.Open or FileMode.Truncate) throw new FileNotFoundException($"Could not find file '{Name}'.");
        if (!exists) disk.RequireWritable(path, share);
        RequireShared(disk, path, access, share);

        if (!exists || mode is FileMode.Create or FileMode.Truncate) disk.Store(path, []);
        content.Write(disk.Peek(path));
        if (mode != FileMode.Append) content.Position = 0;
        open.Add(this);
    }

    internal static void ForgetAll() => open.Clear();

    internal static void RequireShared(NodeDisk disk, string path, FileAccess access, FileShare share) =>
        RefuseIf(disk, path, other => !other.Allows((FileShare)access) || !share.HasFlag((FileShare)other.access));

    internal static void RequireDeletable(NodeDisk disk, string path) => RefuseIf(disk, path, other => !other.Allows(FileShare.Delete));

    private bool Allows(FileShare use) => share.HasFlag(use);

    private static void RefuseIf(NodeDisk disk, string path, Func<NodeStream, bool> conflicts)
    {
        var holder = open.Where(one => one.disk.Node == disk.Node && Paths.IsAtOrBelow(one.Name, Paths.Plain(path))).FirstOrDefault(conflicts);
        if (holder != null) throw new IOException($"The process cannot access the file '{holder.Name}' because it is being used by another process.");
    }

    public string Name { get; }
    public override bool CanRead => content.CanRead && access.HasFlag(FileAccess.Read);
    public override bool CanWrite => content.CanWrite && access.HasFlag(FileAccess.Write);
    public override bool CanSeek => content.CanSeek;
    public override long Length => content.Length;
    public override long Position { get => content.Position; set => content.Position = value; }
    public override long Seek(long offset, SeekOrigin origin) => content.Seek(offset, origin);

    public override int Read(byte[] buffer, int offset, int count) =>
        CanRead ? content.Read(buffer, offset, count) : throw new NotSupportedException("Stream does not support reading.");

    public override void Write(byte[] buffer, int offset, int count)
    {
        BeginChange(Position + count);
        content.Write(buffer, offset, count);
    }

    public override void SetLength(long length)
    {
        BeginChange(length);
        content.SetLength(length);
    }

    private void BeginChange(long length)
    {
        if (!CanWrite) throw new NotSupportedException("Stream does not support writing.");
        NodeDisk.RequireSize(Name, length);
        isDirty = true;
    }

    public override void Flush()
    {
        if (!isDirty) return;
        isDirty = false;
        disk.Store(Name, content.ToArray());
    }

    protected override void Dispose(bool disposing)
    {
        if (open.Remove(this)) Flush();
        content.Dispose();
    }
}
