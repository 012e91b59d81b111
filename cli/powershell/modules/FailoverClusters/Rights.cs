// The rights in a folder: Get-Acl reads them, and icacls.exe changes them. .NET has no access rules on Linux.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell;

[Flags]
public enum FileSystemRights { ReadData = 0x1, Write = 0x116, Read = 0x20089, ReadAndExecute = 0x200A9, Modify = 0x301BF, Synchronize = 0x100000, FullControl = 0x1F01FF }

public record AccessRule(string IdentityReference, FileSystemRights FileSystemRights, string AccessControlType = "Allow", bool IsInherited = false);

public static class Rights
{
    private static readonly Dictionary<string, FileSystemRights> Letters = new()
    {
        ["F"] = FileSystemRights.FullControl, ["M"] = FileSystemRights.Modify, ["RX"] = FileSystemRights.ReadAndExecute,
        ["R"] = FileSystemRights.Read, ["RD"] = FileSystemRights.ReadData, ["W"] = FileSystemRights.Write,
    };

    private static IEnumerable<Fields> Grants(string path) =>
        DriveProvider.Exists(path) ? DriveProvider.At(path).Where(one => one.ContainsKey("Account")) : throw NodeProvider.NotFound(path);

    internal static AccessRule[] Of(string path) => Grants(path).Select(grant => new AccessRule(grant.Text("Account"),
        grant.Text("Rights").Split(',').Aggregate(FileSystemRights.Synchronize, (all, one) => all | Letters.GetValueOrDefault(one)))).ToArray();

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
            string name = argument[..colon];
            string kept = option == "/grant" ? Grants(path).FirstOrDefault(one => Paths.Same(one.Text("Account"), name))?.Text("Rights") : "";
            Session.Ask("rights", new { path, name, rights = $"{kept}{argument[colon..]}".Split(':', ',', '(', ')') });
        }
        return Grants(path).Select(grant => $"{path} {grant.Text("Account")}:(OI)(CI)({grant.Text("Rights")})").ToArray();
    }
}

[Cmdlet("Get", "Acl")]
public class GetAclCommand : SimulatedCmdlet
{
    [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true), Alias("LiteralPath")] public string Path { get; set; }
    protected override void Run() => WriteObject(new { Path, Access = Rights.Of(Path) });
}
