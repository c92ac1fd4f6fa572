using System.Text;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.App.Output;
using TaskSwarm.Hosting.Answers;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving.Teams;

/// <summary>Who decides where a key goes. All tests share the user's folder, so each has a variable of its own.
/// </summary>
[Trait("Category", "Long")]
public sealed class AllowedKeyTests : TeamTest
{
    private const int Tasks = 3;

    private readonly string _variable = NewVariable();

    [Theory]
    [InlineData("run", "--store", "none")]
    [InlineData("compare", "--strategies", "contract-net", "--seeds", "1..2")]
    [InlineData("sweep", "--set", "network.loss=0%,1%")]
    public void A_scenario_gets_no_key_until_the_user_allows_it(string command, params string[] options)
    {
        using var server = new ChatServer();
        string[] words = [command, Scenario(server.Url, _variable), .. options];

        Call(Shipped.Catalog, words).ShouldNotBe(ExitCode.Done);
        $"{_out}{_error}".ShouldContain("--ask-live");
        server.Requests.ShouldBeEmpty();

        Say(ExitCode.Done, [.. words, "--ask-live"]);
        server.Requests.ShouldNotBeEmpty();
        server.Requests.ShouldAllBe(request => request.Authorization == "Bearer made-up");
    }

    [Fact]
    public void A_store_that_another_user_has_sent_gets_no_key()
    {
        using var server = new ChatServer();
        string file = Scenario(server.Url, _variable);
        Say(ExitCode.Interrupted, "run", file, "--max-tokens", "1", "--store", Store);

        Say(ExitCode.Done, "replay", "last", "--verify", "--store", Store);
        Say(ExitCode.Interrupted, "resume", "last", "--store", Store);
        Call(Shipped.Catalog, "fork", "last", "--at", "0s", "--store", Store).ShouldNotBe(ExitCode.Done);
        server.Requests.ShouldBeEmpty();

        Say(ExitCode.Done, "resume", "last", "--ask-live", "--store", Store);
        server.Requests.Count.ShouldBe(Tasks);
    }

    [Fact]
    public void An_answer_is_kept_for_its_variable_and_server_alone()
    {
        using var server = new ChatServer();
        using var other = new ChatServer();
        Say(ExitCode.Done, "run", Scenario(server.Url, _variable), "--ask-live", "--store", Store);

        Say(ExitCode.Done, "run", Scenario(server.Url, _variable), "--store", "none");
        Say(ExitCode.Interrupted, "run", Scenario(server.Url, NewVariable()), "--store", Store);
        Say(ExitCode.Interrupted, "run", Scenario(server.Url + "/stranger", _variable), "--store", Store);
        Say(ExitCode.Interrupted, "run", Scenario(other.Url, _variable), "--store", Store);

        server.Requests.Count.ShouldBe(2 * Tasks);
        other.Requests.ShouldBeEmpty();
        File.ReadAllText(new AllowedKeys().FilePath!, Encoding.UTF8).ShouldContain($"{_variable} {server.Url}");
    }

    [Theory]
    [InlineData("yes", ExitCode.Done, 2 * Tasks)]
    [InlineData("no", ExitCode.Interrupted, 0)]
    public void The_user_is_asked_once(string answer, int code, int requests)
    {
        using var server = new ChatServer();
        string[] command = ["run", Scenario(server.Url, _variable), "--store", Store];
        var terminal = new Terminal
        {
            Out = _out,
            Error = new StatusWriter(_error, watched: false),
            In = new StringReader(answer),
        };

        CommandLine.Run(command, terminal, Shipped.Catalog).ShouldBe(code);
        _error.ToString().ShouldContain($"Send the key in {_variable} to {server.Url}, now and later?");
        Say(code, command);

        server.Requests.Count.ShouldBe(requests);
    }

    [Theory]
    [InlineData("KEY https://Models.example:443/v1/", "KEY https://models.example/v1")]
    [InlineData(" KEY\thttp://[::1]:8080", "KEY http://[::1]:8080")]
    [InlineData("KEY https://bücher.example/v1", "KEY https://xn--bcher-kva.example/v1")]
    [InlineData("# KEY https://models.example/v1", null)]
    [InlineData("KEY", null)]
    public void A_line_names_a_server_in_one_spelling(string line, string? meant) =>
        (KeyUse.Parse(line)?.Line).ShouldBe(meant);

    private static string NewVariable()
    {
        string name = $"KEY_{Guid.NewGuid():N}".ToUpperInvariant();
        Environment.SetEnvironmentVariable(name, "made-up");
        return name;
    }

    private string Scenario(string url, string variable)
    {
        Write("tasks.csv", Table("id,prompt,expected", Tasks, id => $"{id},say {id},{id}"));
        return Write("live.yaml", $$"""
            taskswarm: 1
            kind: serving
            name: live
            duration: 1h
            outcomes:
              table: tasks.csv
              models: [{ name: live, live: { url: '{{url}}', keyFrom: {{variable}} } }]
            """);
    }
}
