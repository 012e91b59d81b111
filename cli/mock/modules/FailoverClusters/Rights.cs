// The rights in a folder: Get-Acl reads them, and icacls.exe changes them. .NET has no access rules on Linux.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell;

[Flags]
public enum FileSystemRights { ReadData = 0x1, Write = 0x116, Read = 0x20089, ReadAndExecute = 0x200A9, Modify = 0x301BF, Synchronize = 0x100000, FullControl = 0x1F01FF }

public record AccessRule(NTAccount IdentityReference, FileSystemRights FileSystemRights, bool IsInherited)
{
    public string AccessControlType => "Allow";
    public string InheritanceFlags => "ContainerInherit, ObjectInherit";
    public string PropagationFlags => "None";
}

public static class Rights
{
    private static readonly Dictionary<string, FileSystemRights> Letters = new()
    {
        ["F"] = FileSystemRights.FullControl, ["M"] = FileSystemRights.Modify, ["RX"] = FileSystemRights.ReadAndExecute,
        ["R"] = FileSystemRights.Read, ["RD"] = FileSystemRights.ReadData, ["W"] = FileSystemRights.Write,
    };

    private static IEnumerable<Fields> Grants(string path) =>
        NodeDisk.Local.Exists(path) ? NodeDisk.Local.At(path).Where(one => one.ContainsKey("Account")) : throw NodeProvider.NotFound(path);

    /// Those of the folder, then those that it inherits from each folder above it.
    private static IEnumerable<(Fields Grant, bool IsInherited)> Entries(string path)
    {
        foreach (var grant in Grants(path)) yield return (grant, false);
        for (string above = Paths.Parent(path); above != ""; above = Paths.Parent(above))
            foreach (var grant in Grants(above)) yield return (grant, true);
    }

    internal static AccessRule[] Of(string path) => Entries(path).Select(one => new AccessRule(new(one.Grant.Text("Account")),
        one.Grant.Text("Rights").Split(',').Aggregate(FileSystemRights.Synchronize, (all, letters) => all | Letters.GetValueOrDefault(letters)), one.IsInherited)).ToArray();

    /// Knows /grant, /grant:r and /remove. Gives the rights afterwards.
    public static string[] Icacls(string[] arguments)
    {
        var (path, option) = (Paths.Plain(arguments[0]), "");
        foreach (string argument in arguments.Skip(1).Where(one => one.ToUpper() is not ("/T" or "/C" or "/Q")))
        {
            if (Regex.IsMatch(argument, "^/(grant(:r)?|remove(:g)?)$", RegexOptions.IgnoreCase)) { option = argument.ToLower(); continue; }
            bool removes = option.StartsWith("/remove");
            int colon = removes ? argument.Length : argument.LastIndexOf(':');
            if (option == "" || argument.StartsWith('/') || colon < 0) throw new Refusal($"The simulated icacls does not know {argument}.");
            string sid = Accounts.SidOf(argument[..colon].TrimStart('*'));
            // An account keeps the spelling that the folder has for it.
            var old = Grants(path).FirstOrDefault(one => Accounts.SidOf(one.Text("Account")) == sid);
            string name = old?.Text("Account") ?? Accounts.BuiltInName(sid) ?? argument[..colon].TrimStart('*');
            string kept = option == "/grant" ? old?.Text("Rights") : "";
            Session.Ask("rights", new { path, name, rights = $"{kept}{argument[colon..]}".Split(':', ',', '(', ')') });
        }
        return Entries(path).Select(one => $"{path} {one.Grant.Text("Account")}:{(one.IsInherited ? "(I)" : "")}(OI)(CI)({one.Grant.Text("Rights")})").ToArray();
    }
}

[Cmdlet("Get", "Acl")]
public class GetAclCommand : SimulatedCmdlet
{
    [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true), Alias("LiteralPath")] public string Path { get; set; }
    protected override void Run() => WriteObject(new { Path, Access = Rights.Of(Path) });
}
