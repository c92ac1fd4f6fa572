using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using Xunit;

namespace TaskSwarm.Tests.Kernel.Tasks;

public sealed class ReasonTests
{
    private static readonly FormerReasons Former = new(StoredLayout.OfRecords(typeof(Reason).Assembly));

    [Fact]
    public void Every_code_keeps_its_detail_and_has_no_terms_of_the_protocol()
    {
        string[] words = [.. Enum.GetValues<ReasonCode>().Select(c => new Reason(c, "detail").Text)];

        words.ShouldAllBe(w => w.Contains("detail"));
        string.Join(' ', words).ShouldNotMatch("holder|initiator|award");
    }

    [Theory]
    [InlineData(ReasonCode.NoBids, null, "nobody made a bid")]
    [InlineData(ReasonCode.NoBids, "all asleep", "nobody made a bid (all asleep)")]
    [InlineData(ReasonCode.InputNotDone, "weld", "weld was not done")]
    [InlineData(ReasonCode.HolderUnheard, null, "the agent stopped answering")]
    [InlineData(ReasonCode.Other, "holder unheard", "holder unheard")]
    public void A_reason_says_its_code_and_its_detail(ReasonCode code, string? detail, string text) =>
        new Reason(code, detail).Text.ShouldBe(text);

    [Fact]
    public void A_reason_names_the_holder_that_it_concerns()
    {
        Wording.TextOf(new Reason(ReasonCode.HolderUnheard).Phrase("van-2"))
            .ShouldBe("van-2 stopped answering");
        Wording.TextOf(Reason.LoadMissing.Phrase("van-2")).ShouldBe("van-2 did not find the load");
        Wording.TextOf(new Reason(ReasonCode.NoSufficientBid).Phrase("van-2"))
            .ShouldBe("no bid was good enough");
    }

    [Fact]
    public void Refusals_are_counted_whatever_their_order()
    {
        var one = new MissingBids([(new CommonRefusal.TooLate(), 3), ("asleep", 1)], Silent: 2);
        var other = new MissingBids([("asleep", 1), (new CommonRefusal.TooLate(), 3)], Silent: 2);

        other.ShouldBe(one);
        other.GetHashCode().ShouldBe(one.GetHashCode());
        one.Text.ShouldBe("1 refused: asleep, 3 refused: too late, 2 did not answer");
    }

    [Theory]
    [InlineData(TaskState.Announced, null, "not assigned to any agent")]
    [InlineData(TaskState.Announced, "holder unheard", "unassigned: the agent stopped answering")]
    [InlineData(TaskState.Awarded, null, "assigned, but not begun when the run ended")]
    [InlineData(TaskState.Started, null, "begun, but not reported done when the run ended")]
    [InlineData(TaskState.Failed, "no bids (2 refused: full)", "failed, nobody made a bid (2 refused: full)")]
    [InlineData(TaskState.Expired, "deadline passed", "the deadline passed")]
    [InlineData(TaskState.Failed, "stuck since 76s", "failed, stuck since 76s")]
    public void Tasks_that_an_earlier_version_left_undone_say_why(TaskState state, string? stored, string shown)
    {
        var undone = new UndoneReason(state, stored is null ? (Reason?)null : Former.Read(stored));

        SimTimeFormatter.Elapsed.TextOf(undone.Words).ShouldBe(shown);
    }

    [Theory]
    [InlineData(
        "crash in the scenario; 2 restarts within 600s are the bound", "reached the limit of 2 restarts within 10 min")]
    [InlineData("fire; 1 restarts within 60s are the bound", "fire; reached the limit of 1 restart within 1 min")]
    [InlineData("its holder van-2 is down", "van-2, which held the role, is down")]
    [InlineData("nobody is left to take over", "no agent is left to take over as leader")]
    [InlineData("the lift broke down again", "the lift broke down again")]
    [InlineData("crash in the scenario", "")]
    public void Stored_causes_of_crashes_are_shown_in_todays_words(string stored, string shown) =>
        SimTimeFormatter.Elapsed.CauseOf(Former.Read(stored)).ShouldBe(shown);

    [Fact]
    public void Stored_sentences_become_the_values_that_readers_need()
    {
        Former.Read("its winner has won another task since its bid").Data.ShouldBe(new TaskReason.StaleBid());
        Former.Read("squad north restarts").Data.ShouldBe(new CrashCause.SquadRestart("north"));
        Former.Read("error: Oops: no (really); 3 restarts within 1.5s are the bound").Data.ShouldBe(
            new CrashCause.AtRestartLimit(new CrashCause.Bug("Oops: no (really)"), 3, SimDuration.FromSeconds(1.5)));
        Former.Read("end of the simulated time; boss was lost, and nobody took over").Data
            .ShouldBe(new CommonEnding.OutOfTime(new LostLeader("boss", IsJournalCutOff: false)));
    }

    [Fact]
    public void A_users_words_add_nothing_to_the_size_of_a_journal() =>
        AgentState.SizeOf(new Diary(new string('x', 10_000))).ShouldBe(AgentState.SizeOf(new Diary("no")));

    [Fact]
    public void Rewording_an_exception_changes_no_digest()
    {
        static ulong HashOf(string message) =>
            EventHash.Fold(1, SimTime.Zero, new AgentStopped(new CrashCause.Bug(message)));

        HashOf("Oops: too large").ShouldBe(HashOf("Oops: too big"));
    }

    private sealed class Diary(string text)
    {
        public Reason Last { get; set; } = text;
    }
}
