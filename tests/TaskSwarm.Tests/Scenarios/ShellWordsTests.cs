using Shouldly;
using TaskSwarm.Scenarios;
using Xunit;

namespace TaskSwarm.Tests.Scenarios;

public sealed class ShellWordsTests
{
    [Theory]
    [InlineData("network.loss=1%", "network.loss=1%", "network.loss=1%", "network.loss=1%")]
    [InlineData("a,b", "a,b", "\"a,b\"", "\"a,b\"")]
    [InlineData(@".\runs.db", @"'.\runs.db'", @".\runs.db", @".\runs.db")]
    [InlineData("Tom's day", @"'Tom'\''s day'", "\"Tom's day\"", "\"Tom's day\"")]
    [InlineData("Tom's $", @"'Tom'\''s $'", "\"Tom's $\"", "'Tom''s $'")]
    [InlineData("a=\"b\"", "'a=\"b\"'", "\"a=\"\"b\"\"\"", "'a=\"b\"'")]
    [InlineData(@"my runs\", @"'my runs\'", "\"my runs\\\\\"", @"'my runs\'")]
    [InlineData("", "''", "\"\"", "\"\"")]
    public void A_word_is_quoted_as_each_shell_takes_it(string word, string posix, string cmd, string powerShell)
    {
        ShellWords.Quote(word, Shell.Posix).ShouldBe(posix);
        ShellWords.Quote(word, Shell.Cmd).ShouldBe(cmd);
        ShellWords.Quote(word, Shell.PowerShell).ShouldBe(powerShell);
    }

    [Fact]
    public void PowerShell_calls_a_program_whose_path_has_a_space()
    {
        ShellWords.Call([@".\My Tools\ts.exe"], Shell.PowerShell).ShouldBe("& \".\\My Tools\\ts.exe\"");
        ShellWords.Call([@".\My Tools\ts.exe"], Shell.Cmd).ShouldBe("\".\\My Tools\\ts.exe\"");
    }

    [Fact]
    public void Examples_have_double_quotes_in_cmd() =>
        ShellWords.Requote("run a --set 'faults[0].at=2s'", Shell.Cmd).ShouldBe("run a --set \"faults[0].at=2s\"");

    [Theory]
    [InlineData("'faults[0].at=2s'", "double quotes")]
    [InlineData("my runs\"", "backslash")]
    public void Quotes_that_cmd_has_left_in_get_advice(string argument, string advice)
    {
        ShellWords.AdviceOn(["run", argument], Shell.Cmd).ShouldNotBeNull().ShouldContain(advice);
        ShellWords.AdviceOn(["run", argument], Shell.Posix).ShouldBeNull();
    }

    [Theory]
    [InlineData("MSYSTEM", "Posix")]
    [InlineData("PROMPT", "Cmd")]
    [InlineData("PSModulePath", "PowerShell")]
    public void A_shell_on_Windows_is_known_by_its_variables(string variable, string shell) =>
        ShellWords.OnWindows(name => name == variable ? "set" : null).ToString().ShouldBe(shell);
}
