// Gives scripts the module's classes in place of those of .NET that would reach a real domain, server or disk.
using System;
using System.Collections;
using System.Management.Automation;
using System.Reflection;

namespace Microsoft.FailoverClusters.PowerShell;

public static class TypeNames
{
    private static readonly Type[] SqlClient = [typeof(SqlConnection), typeof(SqlCommand), typeof(SqlDataAdapter), typeof(SqlException)];

    private static IDictionary Table(string type, string field) =>
        typeof(PSObject).Assembly.GetType($"System.Management.Automation.{type}")
            ?.GetField(field, BindingFlags.Static | BindingFlags.NonPublic)?.GetValue(null) as IDictionary ?? new Hashtable();

    /// Only PowerShell's own table of type names is asked before the assemblies of .NET, and it has no public interface.
    public static void Replace()
    {
        var table = Table("TypeAccelerators", "builtinTypeAccelerators");
        void Add(string space, params Type[] types) => Array.ForEach(types, type => table[$"{space}.{type.Name}"] = table[$"System.{space}.{type.Name}"] = type);
        Add("Security.Principal", typeof(NTAccount), typeof(SecurityIdentifier));
        Add("IO", typeof(NodeIO.File), typeof(NodeIO.Directory), typeof(NodeIO.DriveInfo));
        Add("DirectoryServices", typeof(DirectorySearcher));
        Add("Data.SqlClient", SqlClient);
        foreach (var type in SqlClient) table[$"Microsoft.Data.SqlClient.{type.Name}"] = table[type.Name] = type;
        (table["adsisearcher"], table["adsi"]) = (typeof(DirectorySearcher), typeof(DirectoryEntry));
        // A name that was used before the import would keep its real class.
        Table("Language.TypeCache", "s_cache").Clear();
        if (LanguagePrimitives.ConvertTo<Type>("System.Data.SqlClient.SqlConnection") != typeof(SqlConnection))
            throw new InvalidOperationException("The simulated cluster does not load in this version of PowerShell: scripts would connect to real servers.");
    }
}
