// Accounts and their SIDs. .NET's classes for these throw on Linux, so scripts get the ones here under the same names.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell;

public static class Accounts
{
    private static Fields BuiltIn => (Fields)Mirror.Cluster.Values["BuiltInAccounts"];
    private static string OwnDomain => Mirror.Cluster.Values.Text("Domain") ?? "";

    /// A built-in account has only the name of the server's language, and the one that services use. Other SIDs are made up.
    internal static string SidOf(string account)
    {
        if (Regex.IsMatch(account, @"^S-1-[\d-]+$")) return account;
        if (Paths.Same(account, @"NT AUTHORITY\INTERACTIVE")) return "S-1-5-4";
        if (Paths.Same(account, @"NT AUTHORITY\SYSTEM")) return "S-1-5-18";
        if (Paths.Same(account, @"NT AUTHORITY\LocalService")) return "S-1-5-19";
        if (Paths.Same(account, @"NT AUTHORITY\NetworkService")) return "S-1-5-20";
        if (BuiltIn.FirstOrDefault(one => $@"\{one.Value}".EndsWith($@"\{account}", StringComparison.OrdinalIgnoreCase)).Key is string known) return known;
        if (Regex.IsMatch(account, @"^((BUILTIN|NT AUTHORITY)\\)?(Everyone|Administrators|(Authenticated |Distributed COM )?Users|(LOCAL|NETWORK) SERVICE|LocalSystem)$", RegexOptions.IgnoreCase))
            throw new Refusal($"No mapping between account names and security IDs was done: {account}");
        string[] parts = account.Contains('\\') ? account.Split('\\', 2) : [account.Split('@').ElementAtOrDefault(1) ?? "", account.Split('@')[0]];
        bool isOwn = Paths.Same(parts[0], OwnDomain) || OwnDomain.Split('.').Append("").Contains(parts[0], StringComparer.OrdinalIgnoreCase);
        return $"S-1-5-21-{Number(isOwn ? OwnDomain.Split('.')[0] : parts[0].Split('.')[0])}-1-1-{Number(parts[1])}";
    }

    internal static string BuiltInName(string sid) => BuiltIn.Text(sid);
    internal static string NameOf(string sid) => BuiltInName(sid) ?? throw new Refusal($"The simulated cluster has no name for {sid}.");

    private static uint Number(string name) => BitConverter.ToUInt32(SHA256.HashData(Encoding.UTF8.GetBytes(name.ToUpperInvariant())));

    /// [MS-DTYP] 2.4.2.2.
    internal static byte[] Bytes(string sid)
    {
        uint[] parts = sid.Split('-')[2..].Select(uint.Parse).ToArray();
        return [1, (byte)(parts.Length - 1), 0, 0, 0, 0, 0, (byte)parts[0], .. parts[1..].SelectMany(BitConverter.GetBytes)];
    }

    /// A self-relative security descriptor that allows these accounts everything ([MS-DTYP] 2.4.6).
    internal static byte[] Descriptor(string[] accounts)
    {
        byte[] entries = [.. accounts.Select(SidOf).Select(Bytes).SelectMany(sid => (byte[])[0, 0, .. Short(8 + sid.Length), 0xFF, 1, 0x0F, 0, .. sid])];
        return [1, 0, 4, 0x80, .. new byte[12], 20, 0, 0, 0, 4, 0, .. Short(8 + entries.Length), .. Short(accounts.Length), 0, 0, .. entries];

        static byte[] Short(int number) => BitConverter.GetBytes((ushort)number);
    }
}

public abstract class IdentityReference(string value)
{
    public string Value => value;
    public IdentityReference Translate(Type to) => to.Name == GetType().Name ? this
        : to.Name == nameof(NTAccount) ? new NTAccount(Accounts.NameOf(value)) : new SecurityIdentifier(Accounts.SidOf(value));
    public override string ToString() => value;
    public override bool Equals(object other) => Paths.Same(value, other?.ToString());
    public override int GetHashCode() => StringComparer.OrdinalIgnoreCase.GetHashCode(value);
}

public class NTAccount(string name) : IdentityReference(name)
{
    public NTAccount(string domain, string name) : this($@"{domain}\{name}") { }
}

public class SecurityIdentifier(string sid) : IdentityReference(sid);

public record DirectoryEntry(string Path);

/// Finds one account by sAMAccountName or userPrincipalName. There is one domain, whatever the root of the search.
public class DirectorySearcher(string filter, string[] propertiesToLoad)
{
    public DirectorySearcher(string filter) : this(filter, null) { }

    public record Result(Hashtable Properties);

    public DirectoryEntry SearchRoot { get; set; }

    public Result FindOne()
    {
        var asked = Regex.Match(filter, @"^\(?(?:sAMAccountName=([^()]*)|userPrincipalName=([^()@]*)@[^()]*)\)?$", RegexOptions.IgnoreCase);
        if (!asked.Success) throw new Refusal($"The simulated domain does not know the filter {filter}.");
        string name = $"{asked.Groups[1]}{asked.Groups[2]}".Replace(@"\28", "(").Replace(@"\29", ")");
        var account = Session.Ask("accounts").Each("result").FirstOrDefault(one => Paths.Same(one.Text("sAMAccountName"), name));
        if (account == null) return null;
        account["objectSid"] = Accounts.Bytes(Accounts.SidOf(name));
        if (account.Texts("Trustees") is [_, ..] trustees) account["msDS-AllowedToActOnBehalfOfOtherIdentity"] = Accounts.Descriptor(trustees);
        account.Remove("Trustees");
        var found = new Hashtable(StringComparer.OrdinalIgnoreCase);
        foreach (var (attribute, value) in account.Where(one => propertiesToLoad?.Contains(one.Key, StringComparer.OrdinalIgnoreCase) ?? true))
            found[attribute] = value as object[] ?? [value];
        return new(found);
    }
}
