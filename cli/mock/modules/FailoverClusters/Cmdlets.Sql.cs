// Invoke-Sqlcmd of the module SqlServer.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Data;
using System.Data.Common;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell;

[Cmdlet("Invoke", "Sqlcmd")]
public class InvokeSqlcmdCommand : SimulatedCmdlet
{
    [Parameter(Position = 0)] public string Query { get; set; }
    [Parameter] public string InputFile { get; set; }
    [Parameter(ValueFromPipeline = true)] public string ServerInstance { get; set; } = ".";
    [Parameter] public string Database { get; set; } = "";
    [Parameter] public string ConnectionString { get; set; }
    [Parameter] public PSObject Variable { get; set; }
    [Parameter] public SwitchParameter DisableVariables { get; set; }
    [Parameter, ValidateSet("ReadWrite", "ReadOnly")] public string ApplicationIntent { get; set; } = "ReadWrite";
    [Parameter, Alias("As"), ValidateSet("DataRows", "DataTables", "DataSet")] public string OutputAs { get; set; } = "DataRows";
    [Parameter] public int QueryTimeout { get; set; }

    // These change nothing in a simulation.
    [Parameter] public int ConnectionTimeout { get; set; }
    [Parameter] public int MaxCharLength { get; set; }
    [Parameter] public string Encrypt { get; set; }
    [Parameter] public string ApplicationName { get; set; }
    [Parameter] public string Username { get; set; }
    [Parameter] public string Password { get; set; }
    [Parameter] public PSCredential Credential { get; set; }
    [Parameter] public SwitchParameter TrustServerCertificate { get; set; }
    [Parameter] public SwitchParameter EncryptConnection { get; set; }
    [Parameter] public SwitchParameter MultiSubnetFailover { get; set; }
    [Parameter] public SwitchParameter AbortOnError { get; set; }

    protected override void Run()
    {
        if ((Query == null) == (InputFile == null)) throw new Refusal("Give either -Query or -InputFile.", null, ErrorCategory.InvalidArgument);
        var parts = new DbConnectionStringBuilder { ["Data Source"] = ServerInstance, ["Database"] = Database, ["ApplicationIntent"] = ApplicationIntent };
        var tables = new List<DataTable>();
        SqlException failure = null;
        try { new SqlConnection(ConnectionString ?? parts.ConnectionString).Send(Script(), how: "sqlcmd", tables: tables, timeout: QueryTimeout); }
        catch (SqlException error) { failure = error; }
        Write(tables);
        if (failure != null) WriteError(new ErrorRecord(new Exception(failure.Message, failure), "SqlError", ErrorCategory.InvalidOperation, null));
    }

    /// The text with the values of -Variable. Those of :setvar are left to the server.
    private string Script()
    {
        string text = Query ?? string.Join("\n", InvokeProvider.Content.GetReader([InputFile], false, true).SelectMany(reader => { using (reader) return reader.Read(0).Cast<object>(); }));
        if (DisableVariables) return text;
        var values = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        if (Variable?.BaseObject is IDictionary table) foreach (DictionaryEntry one in table) values[$"{one.Key}"] = $"{one.Value}";
        else foreach (var pair in (LanguagePrimitives.ConvertTo<string[]>(Variable) ?? []).Select(one => one.Split('=', 2))) values[pair[0].Trim()] = pair[^1].Trim();
        return Regex.Replace(text, @"\$\((\w+)\)", found => values.GetValueOrDefault(found.Groups[1].Value)
            ?? (Regex.IsMatch(text, $@"(?im)^\s*:setvar\s+{found.Groups[1]}\b") ? found.Value
                : throw new Refusal($"The scripting variable {found.Groups[1]} is not defined.", null, ErrorCategory.ParserError)));
    }

    private void Write(List<DataTable> tables)
    {
        if (Paths.Same(OutputAs, "DataRows")) { WriteAll(tables.SelectMany(table => table.Rows.Cast<DataRow>())); return; }
        var set = new DataSet();
        set.Tables.AddRange([.. tables]);
        WriteObject(Paths.Same(OutputAs, "DataSet") ? set : set.Tables);
    }
}
