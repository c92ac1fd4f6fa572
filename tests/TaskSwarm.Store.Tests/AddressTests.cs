using Shouldly;
using Xunit;

namespace TaskSwarm.Store.Tests;

/// <summary>They run alone, since one changes the environment.</summary>
[CollectionDefinition(nameof(AddressTests), DisableParallelization = true)]
[Collection(nameof(AddressTests))]
public sealed class AddressTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("/var/runs.db", "sqlite:/var/runs.db")]
    [InlineData("sqlite:/var/runs.db", "sqlite:/var/runs.db")]
    [InlineData("postgresql://me:hunter2@db:5433/swarm", "postgresql://me@db:5433/swarm")]
    [InlineData("postgres://me:s%40cret@db/swarm?SSL%20Mode=Disable", "postgresql://me@db:5432/swarm")]
    [InlineData("Host=db;Database=swarm;Username=me;Password=hunter2", "postgresql://me@db:5432/swarm")]
    public void An_address_is_shown_without_its_password(string text, string shown) =>
        StoreAddress.Parse(text).ToString().ShouldBe(shown);

    [Fact]
    public void A_password_is_read_as_it_was_meant() =>
        StoreAddress.Parse("postgres://me:s%40c%2Fret@db/swarm").Postgres!.Password.ShouldBe("s@c/ret");

    [Theory]
    [InlineData("", "is empty")]
    [InlineData("mysql://db/swarm", "cannot be reached by 'mysql://'")]
    [InlineData("postgresql://", "is not postgresql://USER")]
    [InlineData("postgresql://me:hunter2@db", "names no database")]
    [InlineData("postgresql://me:hunter2@db/swarm?nonsense=1", "has an option 'nonsense'")]
    [InlineData("Host=db;Password=hunter2", "names no database")]
    [InlineData("Host=db;Nonsense=hunter2", "has an option 'nonsense'")]
    [InlineData("Host=db;Password='hunter2", "is not a list such as")]
    [InlineData("/tmp/", "is a folder")]
    public void A_bad_address_is_explained_without_its_password(string text, string words)
    {
        StoreException refused = Should.Throw<StoreException>(() => StoreAddress.Parse(text));
        refused.Message.ShouldContain(words);
        refused.Message.ShouldNotContain("hunter2");
    }

    [Theory]
    [InlineData("# where\n\nstore = \"postgresql://me:hunter2@db/swarm\"\n", "postgresql://me@db:5432/swarm")]
    [InlineData("store=/var/runs.db", "sqlite:/var/runs.db")]
    [InlineData("store = \"sqlite:/var/runs.db\"   # our \"runs\"", "sqlite:/var/runs.db")]
    [InlineData("// where\r\nstore: '/var/run #1.db' // it's ours\r\n", "sqlite:/var/run #1.db")]
    [InlineData("store = /var/bob's#1.db\t# his", "sqlite:/var/bob's#1.db")]
    [InlineData("store = host=db password='a #b' dbname=swarm # ours", "postgresql://db:5432/swarm")]
    [InlineData("store = \"Host=db;Password=\"a;b\";Database=swarm\"", "postgresql://db:5432/swarm")]
    public void An_address_may_stand_in_a_file(string text, string shown)
    {
        string path = Path.Combine(_folder.Root, "store.conf");
        File.WriteAllText(path, text);
        StoreAddress.Parse(path).ToString().ShouldBe(shown);
        StoreAddress.Parse("@" + path).ToString().ShouldBe(shown);
        StoreAddress.FromFile(path).ToString().ShouldBe(shown);
    }

    [Theory]
    [InlineData("", "needs a line store = ADDRESS")]
    [InlineData("store /var/runs.db", ":1: 'store /var/runs.db' is not a setting")]
    [InlineData("# a\nplace = /var/runs.db", ":2: 'place' is not a setting")]
    [InlineData("postgresql://me:hunter2@db/swarm", ":1: this line is not a setting")]
    [InlineData("postgresql://me:hunter2=@db/swarm", ":1: this line is not a setting")]
    [InlineData("db:5432:swarm:me:hunter2", ":1: 'db' is not a setting")]
    [InlineData("hunter2", ":1: this line is not a setting")]
    [InlineData("store = # none yet", "needs a line store = ADDRESS")]
    [InlineData("store = \"runs.db", ":1: the address begins with a quote and does not end with one")]
    [InlineData("\nstore = mysql://db/swarm", ":2: A store cannot be reached by 'mysql://'")]
    public void A_bad_file_is_explained(string text, string words)
    {
        string path = Path.Combine(_folder.Root, "store.conf");
        File.WriteAllText(path, text);
        Should.Throw<StoreException>(() => StoreAddress.Parse(path)).Message.ShouldContain(words);
    }

    [Fact]
    public void A_store_that_has_a_comment_in_its_name_is_still_found()
    {
        string path = Path.Combine(_folder.Root, "store.conf"), store = Path.Combine(_folder.Root, "runs.db # ours");
        File.WriteAllText(path, $"store = {store}");
        File.WriteAllText(store, "");
        StoreAddress.Parse(path).SqlitePath.ShouldBe(store);
    }

    [Fact]
    public void A_tilde_is_the_home_folder() => StoreAddress.Parse("sqlite:~/runs.db").SqlitePath
        .ShouldBe(Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), "runs.db"));

    [Fact]
    public void A_file_that_is_not_there_is_named() =>
        Should.Throw<StoreException>(() => StoreAddress.Parse("missing.conf")).Message.ShouldContain("'missing.conf'");

    [Fact]
    public void The_default_lies_with_the_users_data() =>
        StoreAddress.OfUser().SqlitePath.ShouldEndWith(Path.Combine("taskswarm", "runs.db"));

    [Fact]
    public void Without_a_home_folder_no_store_is_made_in_the_working_directory()
    {
        string[] names = ["XDG_DATA_HOME", "HOME"];
        string?[] before = [.. names.Select(Environment.GetEnvironmentVariable)];
        try
        {
            Environment.SetEnvironmentVariable("XDG_DATA_HOME", null);
            Environment.SetEnvironmentVariable("HOME", "/nowhere/at/all");
            Should.Throw<StoreException>(() => StoreAddress.OfUser()).Message.ShouldContain("'/nowhere/at/all'");
        }
        finally
        {
            foreach ((string name, string? value) in names.Zip(before))
            {
                Environment.SetEnvironmentVariable(name, value);
            }
        }
    }
}
