// The classes of System.Data.SqlClient. Scripts get these under the same names, so no connection leaves the process.
using System;
using System.Collections.Generic;
using System.ComponentModel;
using System.Data;
using System.Data.Common;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

public class SqlException(int number, string message, string server) : DbException(message, CauseOf(number))
{
    /// As in the real client, an error of the connection wraps one of Windows, which has no number of SQL Server.
    private static Exception CauseOf(int number) => number switch
    {
        2 => new Win32Exception(2, "The system cannot find the file specified"),
        53 => new Win32Exception(53, "The network path was not found"),
        10061 => new Win32Exception(10061, "No connection could be made because the target machine actively refused it"),
        -2 => new Win32Exception(258, "The wait operation timed out"),
        _ => null,
    };

    public int Number => number;
    public string Server => server;
}

public class SqlConnection(string connectionString) : IDisposable
{
    private string database;

    public SqlConnection() : this("") { }

    public string ConnectionString { get; set; } = connectionString;
    public ConnectionState State { get; private set; }
    public string DataSource => Setting("Data Source", "Server", "Address", "Addr", "Network Address");
    public string Database => database ?? Setting("Initial Catalog", "Database");

    private string Setting(params string[] keys)
    {
        var all = new DbConnectionStringBuilder { ConnectionString = ConnectionString };
        return keys.Where(all.ContainsKey).Select(key => $"{all[key]}").FirstOrDefault() ?? "";
    }

    public void Open()
    {
        if (State == ConnectionState.Open) throw new InvalidOperationException("The connection is already open.");
        if (Paths.Same(Environment.GetEnvironmentVariable("CALLBOARD_SQL_ENCRYPTION") ?? "", "required")) RequireEncryption();
        Send("");
        State = ConnectionState.Open;
    }

    /// Refuses a connection in clear text, and one that a self-signed certificate would fail.
    private void RequireEncryption()
    {
        if (!IsOn("Encrypt")) throw new InvalidOperationException("CALLBOARD_SQL_ENCRYPTION requires Encrypt=True.");
        if (!IsOn("TrustServerCertificate", "Trust Server Certificate"))
            throw new SqlException(-2146893019, "The certificate chain was issued by an authority that is not trusted.", DataSource);
    }

    private bool IsOn(params string[] keys) => Setting(keys).ToLowerInvariant() is "true" or "yes";

    public void Close() => (State, database) = (ConnectionState.Closed, null);
    public void Dispose() => Close();
    public void ChangeDatabase(string name) => Send($"USE [{name.Replace("]", "]]")}]");
    public SqlCommand CreateCommand() => new("", this);

    /// Runs a batch, or with `how` "sqlcmd" a script. The results before an error go to `tables` too.
    internal List<DataTable> Send(string text, object parameters = null, string how = "batch", List<DataTable> tables = null, int timeout = 0)
    {
        var result = (Fields)Session.Ask("sql", new
        {
            name = DataSource, database = Database, text, how, parameters, timeout,
            read_only = Paths.Same(Setting("ApplicationIntent", "Application Intent"), "ReadOnly"),
            began = (long)(Session.DateOf(0) - DateTime.UnixEpoch).TotalMilliseconds,
        })["result"];
        (tables ??= []).AddRange(result.Each("tables").Select(ToTable));
        if (result.GetValueOrDefault("error") is Fields error) throw new SqlException((int)error.Number("number"), error.Text("message"), DataSource);
        database = result.Text("database");
        return tables;
    }

    private static DataTable ToTable(Fields result)
    {
        var rows = ((object[])result["rows"]).Select(row => ((object[])row).Select(ToValue).ToArray()).ToArray();
        var table = new DataTable();
        foreach (var (name, at) in result.Texts("columns").Select((name, at) => (name, at)))
        {
            var types = rows.Select(row => row[at].GetType()).Where(type => type != typeof(DBNull)).Distinct().ToArray();
            // Types are mixed where a constant stands in for NULL, as in ISNULL(is_suspended, 0).
            var type = types.Length == 1 ? types[0] : types.Contains(typeof(string)) ? typeof(string)
                : types.Contains(typeof(bool)) ? typeof(bool) : types.Contains(typeof(long)) ? typeof(long) : typeof(string);
            string unique = name;
            for (int number = 1; name != "" && table.Columns.Contains(unique); number++) unique = $"{name}{number}";
            table.Columns.Add(unique, type);
        }
        foreach (var row in rows) table.Rows.Add(row);
        table.AcceptChanges();
        return table;
    }

    private static object ToValue(object cell) => cell switch
    {
        null => DBNull.Value,
        long number when number == (int)number => (int)number,
        Fields id when id.ContainsKey("id") => Guid.Parse(id.Text("id")),
        Fields time => new DateTime(1970, 1, 1).AddMilliseconds(time.Number("time")),
        _ => cell,
    };
}

public class SqlParameterCollection
{
    internal readonly Dictionary<string, object> Values = [];
    public object AddWithValue(string name, object value)
    {
        value = (value as System.Management.Automation.PSObject)?.BaseObject ?? value;
        Values[name] = value is null or DBNull ? null : value is bool or int or long ? value : $"{value}";
        return new { ParameterName = name, Value = value };
    }
    public void Clear() => Values.Clear();
}

public class SqlCommand(string text, SqlConnection connection) : IDisposable
{
    public SqlCommand() : this("", null) { }
    public SqlCommand(string text) : this(text, null) { }

    public string CommandText { get; set; } = text;
    public SqlConnection Connection { get; set; } = connection;
    public int CommandTimeout { get; set; } = 30;
    public CommandType CommandType { get; set; } = CommandType.Text;
    public SqlParameterCollection Parameters { get; } = new();

    internal List<DataTable> Run() => Connection?.State == ConnectionState.Open
        ? Connection.Send(CommandType == CommandType.Text ? CommandText : $"EXEC {CommandText}", Parameters.Values, timeout: CommandTimeout)
        : throw new InvalidOperationException("The command needs an open connection.");

    public int ExecuteNonQuery() { Run(); return -1; }
    public object ExecuteScalar() => Run().FirstOrDefault()?.Rows.Cast<DataRow>().FirstOrDefault()?[0];
    public DbDataReader ExecuteReader() => new DataTableReader(Run().DefaultIfEmpty(new DataTable()).ToArray());
    public void Dispose() { }
}

public class SqlDataAdapter(SqlCommand command) : IDisposable
{
    public SqlDataAdapter() : this(null) { }
    public SqlDataAdapter(string text, SqlConnection connection) : this(new SqlCommand(text, connection)) { }
    public SqlDataAdapter(string text, string connectionString) : this(text, new SqlConnection(connectionString)) { }

    public SqlCommand SelectCommand { get; set; } = command;

    /// As in .NET, a closed connection is opened for the time of the call.
    private List<DataTable> Run()
    {
        if (SelectCommand.Connection.State == ConnectionState.Open) return SelectCommand.Run();
        using var connection = SelectCommand.Connection;
        connection.Open();
        return SelectCommand.Run();
    }

    private static int Copy(DataTable from, DataTable to) { to.Merge(from); return from.Rows.Count; }

    public int Fill(DataTable table) => Run().Take(1).Sum(result => Copy(result, table));

    public int Fill(DataSet set) => Run().Select((result, at) => (result, name: at == 0 ? "Table" : $"Table{at}"))
        .Select(one => Copy(one.result, set.Tables[one.name] ?? set.Tables.Add(one.name))).ToArray().FirstOrDefault();

    public void Dispose() { }
}
