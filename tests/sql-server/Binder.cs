// Gives Microsoft's binder a server whose views have the columns of a catalog. Their types are unknown to it.
using System.Collections;
using System.Linq;
using Microsoft.SqlServer.Management.SqlParser.Binder;
using Microsoft.SqlServer.Management.SqlParser.Common;
using Microsoft.SqlServer.Management.SqlParser.Metadata;
using Microsoft.SqlServer.Management.SqlParser.MetadataProvider;
using Microsoft.SqlServer.Management.SqlParser.Parser;

public class CatalogBinder : MetadataProviderBase
{
    private readonly IMutableServer server;

    public override IServer Server => server;
    public override MetadataProviderEventHandler BeforeBindHandler => null;
    public override MetadataProviderEventHandler AfterBindHandler => null;

    public CatalogBinder(IDictionary catalog)
    {
        server = MetadataFactory.Server.Create("S", CollationInfo.Ordinal);
        foreach (var name in new[] { "master", "msdb", "tempdb" })
        {
            var database = MetadataFactory.Database.Create(server, name, CollationInfo.Ordinal);
            database.DefaultSchemaName = "dbo";
            server.Databases.Add(database);
            AddSchema(database, "sys", catalog);
            AddSchema(database, "dbo", name == "msdb" ? catalog : new Hashtable());
        }
    }

    private void AddSchema(IMutableDatabase database, string name, IDictionary catalog)
    {
        var schema = MetadataFactory.Schema.Create(database, name);
        database.Schemas.Add(schema);
        foreach (var view in catalog.Keys.Cast<string>().Where(view => view.StartsWith($"{name}.")))
        {
            // The name of a function is followed by its parameters.
            var words = view.Substring(name.Length + 1).Split("(, )".ToCharArray(), System.StringSplitOptions.RemoveEmptyEntries);
            if (words.Length == 1)
            {
                var table = MetadataFactory.Tabular.CreateTable(schema, words[0]);
                AddColumns(table, catalog[view]);
                schema.Tables.Add(table);
                continue;
            }
            var function = MetadataFactory.UserDefinedFunction.CreateTableValuedFunction(schema, words[0]);
            foreach (var parameter in words.Skip(1))
                function.Parameters.Add(MetadataFactory.Parameter.CreateScalarParameter(parameter, MetadataFactory.DataType.UnknownScalar));
            AddColumns(function, catalog[view]);
            schema.TableValuedFunctions.Add(function);
        }
    }

    private void AddColumns(IMutableTabular table, object columns)
    {
        foreach (var column in (IEnumerable)columns)
            table.Columns.Add(MetadataFactory.Column.CreateSimpleColumn(table, $"{column}", MetadataFactory.DataType.UnknownScalar, true));
    }

    /// Returns the errors of a batch. The catalog has no procedures.
    public string Check(string text)
    {
        // The binder does not look into the arguments of these two.
        text = text.Replace("NULLIF(", "CONCAT(").Replace("COALESCE(", "CONCAT(");
        var parsed = Parser.Parse(text, new ParseOptions("GO", true, DatabaseCompatibilityLevel.Version110, TransactSqlVersion.Version110));
        BinderProvider.CreateBinder(this).Bind(new[] { parsed }, "master", BindMode.Batch);
        return string.Join(" ", parsed.Errors.Select(error => error.Message).Where(message => !message.Contains("'sp_executesql'")).Distinct());
    }
}
