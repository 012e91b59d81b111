// The drive Cert: of the node on which a command runs.
using System;
using System.Collections.Generic;
using System.Collections.ObjectModel;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Provider;

namespace Microsoft.FailoverClusters.PowerShell;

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
        : new { Name = GetChildName(path) };
}
