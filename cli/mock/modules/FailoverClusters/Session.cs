// The line to `callboard serve`: one request, one answer, and with it all that has changed.
using System;
using System.Collections.Generic;
using System.Diagnostics;
using System.IO;
using System.Linq;
using System.Text.Json;

namespace Microsoft.FailoverClusters.PowerShell;

public static class Session
{
    /// Reading asks no more often than this: one Get-Item looks at the registry 25 times.
    private static readonly TimeSpan Freshness = TimeSpan.FromMilliseconds(50);
    /// By default, each + of Base64 takes six characters, and a file could outgrow a request.
    private static readonly JsonSerializerOptions Compact = new(JsonSerializerOptions.Default) { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping };
    private static readonly Stopwatch sinceAnswer = new();
    private static readonly object line = new();
    private static Process server;
    private static System.Threading.Tasks.Task<string> complaints;
    private static DateTime began;
    private static long lastClock;

    /// The node on which commands run.
    public static string Node
    {
        get => Environment.GetEnvironmentVariable("COMPUTERNAME");
        set => Environment.SetEnvironmentVariable("COMPUTERNAME", value);
    }

    public static bool IsOpen => server != null;

    /// Whether CALLBOARD_SESSION asks for "deserialized" or "not-elevated".
    public static bool Is(string kind) => kind.Equals(Environment.GetEnvironmentVariable("CALLBOARD_SESSION"), StringComparison.OrdinalIgnoreCase);

    public static void Open(string program, string[] arguments, string folder)
    {
        Close();
        var start = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = folder, RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true,
            StandardOutputEncoding = System.Text.Encoding.UTF8, StandardInputEncoding = new System.Text.UTF8Encoding(false),
        };
        server = Process.Start(start);
        complaints = server.StandardError.ReadToEndAsync();
        Mirror.Clear();
        NodeStream.ForgetAll();
        sinceAnswer.Reset();
        began = DateTime.Now.AddMilliseconds(-Ask("sync").Number("clock"));
        if (string.IsNullOrEmpty(Node)) Node = Mirror.Nodes.OrderBy(node => node.State == ClusterNodeState.Down).First().Name;
    }

    /// The server ends when its input does, so a killed script leaves nothing behind either.
    public static void Close()
    {
        server?.StandardInput.BaseStream.Dispose();
        server?.Dispose();
        server = null;
    }

    /// The clock of the cluster is the wall clock, plus all that scripts slept or waited for.
    internal static DateTime DateOf(long clock) => began.AddMilliseconds(clock);

    public static DateTime Now => IsOpen ? DateOf(lastClock + sinceAnswer.ElapsedMilliseconds) : DateTime.Now;

    public static void Sleep(double seconds) => Ask("sleep", slept: (long)(seconds * 1000));

    internal static void Refresh()
    {
        if (IsOpen && sinceAnswer.Elapsed > Freshness) Ask("sync");
    }

    internal static Fields Ask(string verb, object details = null, long slept = 0)
    {
        lock (line)
        {
            var request = JsonSerializer.SerializeToNode(details ?? new { });
            (request["do"], request["on"], request["elapsed"]) = (verb, Node, sinceAnswer.ElapsedMilliseconds + slept);
            request["catch_up"] = Environment.GetEnvironmentVariable("CALLBOARD_CATCH_UP") ?? "";
            request["delay"] = Environment.GetEnvironmentVariable("CALLBOARD_SQL_DELAY") ?? "";
            if (Environment.GetEnvironmentVariable("CALLBOARD_SQL_FAULTS") is string faults) request["faults"] = faults;
            using var document = JsonDocument.Parse(Exchange(request.ToJsonString(Compact)));
            var answer = (Fields)Read(document.RootElement);
            sinceAnswer.Restart();
            if (answer.ContainsKey("clock")) lastClock = answer.Number("clock");
            Mirror.Take((Fields)answer["changed"]);
            return answer.Text("error") is string error ? throw new Refusal(error) : answer;
        }
    }

    private static string Exchange(string request)
    {
        if (!IsOpen) throw new InvalidOperationException("There is no simulated cluster. Import the module FailoverClusters again.");
        try { server.StandardInput.WriteLine(request); }
        catch (IOException) { /* It has ended, and says why below. */ }
        if (server.StandardOutput.ReadLine() is string answer) return answer;
        server.WaitForExit();
        string why = $"callboard serve ended with exit code {server.ExitCode}. {complaints.Result}";
        Close();
        throw new InvalidOperationException(why);
    }

    private static object Read(JsonElement json)
    {
        switch (json.ValueKind)
        {
            case JsonValueKind.Object:
                var fields = new Fields();
                foreach (var field in json.EnumerateObject()) fields[field.Name] = Read(field.Value);
                return fields;
            case JsonValueKind.Array: return json.EnumerateArray().Select(Read).ToArray();
            case JsonValueKind.Number: return json.TryGetInt64(out long number) ? number : (object)json.GetDecimal();
            case JsonValueKind.True or JsonValueKind.False: return json.GetBoolean();
            default: return json.GetString();
        }
    }
}

/// An object of JSON.
internal class Fields() : Dictionary<string, object>(StringComparer.OrdinalIgnoreCase)
{
    public string Text(string name) => this.GetValueOrDefault(name) as string;
    public long Number(string name) => (long)this[name];
    public bool Is(string name) => this.GetValueOrDefault(name) is true;
    public string[] Texts(string name) => Items(name).Cast<string>().ToArray();
    public IEnumerable<Fields> Each(string name) => Items(name).Cast<Fields>();
    private object[] Items(string name) => this.GetValueOrDefault(name) as object[] ?? [];
}
