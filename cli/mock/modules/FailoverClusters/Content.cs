// Get-Content, Set-Content and Add-Content on a node. PowerShell's own file provider does the work, on a scratch copy of the file.
using System;
using System.Collections;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Provider;

namespace Microsoft.FailoverClusters.PowerShell;

/// A real file in a private folder, for the length of one call. On Linux it is in memory.
public sealed class ScratchFile : IDisposable
{
    private readonly string folder = $"{(Directory.Exists("/dev/shm") ? "/dev/shm/" : System.IO.Path.GetTempPath())}callboard-{Guid.NewGuid():N}";

    internal ScratchFile(byte[] bytes)
    {
        Directory.CreateDirectory(folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        File.WriteAllBytes(Path, bytes);
    }

    public static ScratchFile Of(string pathOnNode) => new(NodeDisk.Local.Read(pathOnNode));
    public string Path => $"{folder}/file";
    internal byte[] Bytes => File.ReadAllBytes(Path);
    public void Dispose() => Directory.Delete(folder, true);

    /// Runs one of the real content cmdlets on the file.
    internal IList<PSObject> Run(string cmdlet, Hashtable parameters) =>
        ScriptBlock.Create($@"param($Path, $Others) Microsoft.PowerShell.Management\{cmdlet} -LiteralPath $Path @Others -ErrorAction Stop").Invoke(Path, parameters);
}

/// The encodings of Windows PowerShell 5.1.
public enum ContentEncoding { Default, Ascii, BigEndianUnicode, BigEndianUTF32, Byte, Oem, String, Unicode, Unknown, UTF7, UTF8, UTF32 }

public class ContentParameters
{
    [Parameter] public ContentEncoding Encoding { get; set; }
    [Parameter] public SwitchParameter Raw { get; set; }
    [Parameter] public SwitchParameter NoNewline { get; set; }

    internal bool IsText => Encoding != ContentEncoding.Byte;

    /// Returns the parameter with which PowerShell 7 does what Windows PowerShell does on a western server.
    internal Hashtable ToPowerShell7() => Encoding switch
    {
        ContentEncoding.Byte => new() { ["AsByteStream"] = true },
        ContentEncoding.Default => new() { ["Encoding"] = 1252 },
        ContentEncoding.Oem => new() { ["Encoding"] = 437 },
        ContentEncoding.UTF8 => new() { ["Encoding"] = "utf8BOM" },
        ContentEncoding.String or ContentEncoding.Unknown => new() { ["Encoding"] = "Unicode" },
        _ => new() { ["Encoding"] = $"{Encoding}" },
    };
}

internal sealed class ContentReader : IContentReader
{
    private readonly Array items;
    private long position;

    public ContentReader(byte[] bytes, ContentParameters options)
    {
        if (!options.IsText) { items = options.Raw ? new object[] { bytes } : bytes; return; }

        using var scratch = new ScratchFile(bytes);
        var parameters = options.ToPowerShell7();
        parameters["Raw"] = options.Raw;
        items = scratch.Run("Get-Content", parameters).Select(line => line.BaseObject).ToArray();
    }

    public IList Read(long count)
    {
        long rest = items.Length - position;
        var block = Array.CreateInstance(items.GetType().GetElementType(), count > 0 ? Math.Min(count, rest) : rest);
        Array.Copy(items, position, block, 0, block.Length);
        position += block.Length;
        return block;
    }

    public void Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();
    public void Close() { }
    public void Dispose() { }
}

/// PowerShell drops what a writer throws while it closes, so a value that may be refused is tried as soon as it arrives.
internal sealed class ContentWriter : IContentWriter
{
    private readonly NodeDisk disk;
    private readonly string path;
    private readonly ContentParameters options;
    private readonly Action<Action> reportFailureOf;
    private readonly List<object> pending = [];
    private long maxPendingBytes;
    private byte[] bytes = [];
    private bool isClosed;

    public ContentWriter(NodeDisk disk, string path, ContentParameters options, Action<Action> reportFailureOf)
    {
        (this.disk, this.path, this.options, this.reportFailureOf) = (disk, path, options, reportFailureOf);
        disk.RequireWritable(path);
    }

    /// Add-Content goes to the end.
    public void Seek(long offset, SeekOrigin origin) => bytes = origin == SeekOrigin.End && disk.Exists(path) ? disk.Peek(path) : [];

    public IList Write(IList values)
    {
        if (isClosed) return values;
        var plain = values.Cast<object>().Select(value => value is PSObject { BaseObject: not PSCustomObject } wrapped ? wrapped.BaseObject : value);
        object[] added = options.IsText ? [.. plain.SelectMany(ToLines)] : [.. plain];
        pending.AddRange(added);
        maxPendingBytes += added.Sum(value => value is string text ? 4L * text.Length + 4 : 1);

        if (!NodeDisk.Fits(bytes.Length + maxPendingBytes) || (!options.IsText && added.Any(value => value is not byte))) Flush();
        return values;
    }

    /// The real provider would end each line as Linux does.
    private IEnumerable<string> ToLines(object value) =>
        (value as object[] ?? [value]).Where(line => line != null).Select(line => options.NoNewline ? $"{line}" : $"{line}\r\n");

    private void Flush()
    {
        // A refused write leaves the file as it was.
        isClosed = true;
        NodeDisk.RequireSize(path, bytes.Length + pending.Count);
        using var scratch = new ScratchFile(bytes);
        var parameters = options.ToPowerShell7();
        (parameters["Value"], parameters["NoNewline"], parameters["Confirm"], parameters["WhatIf"]) = (pending.ToArray(), true, false, false);
        try { scratch.Run("Add-Content", parameters); }
        catch (RuntimeException refused) { throw new IOException(refused.ErrorRecord.Exception.Message); }
        bytes = scratch.Bytes;
        NodeDisk.RequireSize(path, bytes.Length);

        pending.Clear();
        maxPendingBytes = 0;
        isClosed = false;
    }

    public void Close()
    {
        if (!isClosed) reportFailureOf(() => { Flush(); isClosed = true; disk.Store(path, bytes, options.IsText); });
    }

    public void Dispose() { }
}
