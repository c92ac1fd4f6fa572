using Shouldly;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Fleet;
using TaskSwarm.Serving.Requests;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving;

public sealed class InferenceEngineTests
{
    private static readonly StepTime Time = StepTime.Of(EngineRun.Textbook);

    [Fact]
    public void One_request_alone_takes_the_time_of_its_steps()
    {
        var engine = new InferenceEngine(new EngineLimits(256, 2048, 1000), Time);

        ServedRequest served = EngineRun.Serve(engine, [EngineRun.Request(7, 1, 1000, 100)]).ShouldHaveSingleItem();

        served.Request.ShouldBe(7);
        served.FirstToken.ShouldBe(SimTime.FromSeconds(1.0215));
        (served.End.Seconds - 1).ShouldBe(0.62168, 0.00001);
    }

    [Fact]
    public void An_arrival_waits_for_the_step_that_is_planned_already()
    {
        foreach ((bool plansAhead, int steps) in new[] { (false, 1), (true, 2) })
        {
            var constants = new StepConstants(10, 0, 0, 0, 0, 0, 0, 1, 0);
            var engine = new InferenceEngine(new EngineLimits(8, 64, 100, plansAhead), StepTime.Of(constants));
            Request[] requests = [EngineRun.Request(0, 0, 10, 50), EngineRun.Request(1, 0.101, 10, 1)];

            EngineRun.Serve(engine, requests).First().End.ShouldBe(SimTime.FromSeconds(0.11 + (steps * 0.01)));
        }
    }

    /// <summary>Memory for a few requests only, so that many are preempted.</summary>
    [Fact]
    public void Steps_planned_together_end_as_single_steps_do() => LawCases.ForSeeds(300, seed =>
    {
        var random = new RandomStream((ulong)seed, "engine", "requests");
        var limits = new EngineLimits(
            1 + random.NextInt(12), 12 + random.NextInt(300), 40 + random.NextInt(200), random.NextInt(2) == 0);
        double at = 0;
        Request[] requests =
        [
            .. Enumerable.Range(0, 40).Select(i => EngineRun.Request(
                i, at += random.NextExponential(0.2), 1 + random.NextInt(400), 1 + random.NextInt(200))),
        ];
        var engine = new InferenceEngine(limits, Time);

        ServedRequest[] served = [.. EngineRun.Serve(engine, requests)];

        served.ShouldBe(PlainEngine.Serve(limits, Time, requests));
        served.Select(s => s.Request).ShouldBe(Enumerable.Range(0, 40), ignoreOrder: true);
        engine.Cache.Used.ShouldBe(0);
    });

    [Fact]
    public void Looking_at_an_engine_changes_nothing() => LawCases.ForSeeds(50, seed =>
    {
        var random = new RandomStream((ulong)seed, "engine", "looks");
        Request[] requests =
            [.. Enumerable.Range(0, 20).Select(i => EngineRun.Request(i, i * 0.05, 100 + (i * 7), 30 + i))];
        var watched = new InferenceEngine(new EngineLimits(8, 128, 60), Time);
        var alone = new InferenceEngine(new EngineLimits(8, 128, 60), Time);
        var served = new List<ServedRequest>();
        int next = 0;
        for (SimTime now = SimTime.Zero; served.Count < 20; now += new SimDuration(1 + random.NextInt(20_000)))
        {
            while (next < 20 && requests[next].Arrival <= now)
            {
                watched.Add(requests[next], requests[next].Arrival);
                next++;
            }

            watched.Advance(next < 20 ? SimTime.Min(now, requests[next].Arrival) : now);
            served.AddRange(watched.TakeServed());
        }

        served.ShouldBe(EngineRun.Serve(alone, requests));
    });

    [Fact]
    public void An_aborted_request_frees_its_memory_for_those_that_wait()
    {
        var engine = new InferenceEngine(new EngineLimits(8, 2048, 70), Time);
        engine.Add(EngineRun.Request(0, 0, 1000, 100), SimTime.Zero);
        engine.Add(EngineRun.Request(1, 0, 1000, 100), SimTime.Zero);
        engine.Advance(SimTime.FromSeconds(0.1));
        engine.Waiting.ShouldBe(1);

        engine.Abort(0, SimTime.FromSeconds(0.1));
        engine.Advance(SimTime.FromSeconds(5));

        engine.TakeServed().ShouldHaveSingleItem().Request.ShouldBe(1);
        engine.Cache.Used.ShouldBe(0);
    }

    [Fact]
    public void The_next_turn_of_a_conversation_finds_its_context_cached()
    {
        var engine = new InferenceEngine(new EngineLimits(8, 2048, 100), Time);
        Request first = EngineRun.Request(0, 0, 320, 80) with { Prefix = [new(5, 400)] };
        Request second = EngineRun.Request(1, 10, 500, 10) with { Prefix = [new(5, 400), new(6, 110)] };

        ServedRequest[] served = [.. EngineRun.Serve(engine, [first, second])];

        served.Select(s => s.Cached).ShouldBe([0, 400]);
        (engine.Cache.Used, engine.Cache.Idle).ShouldBe((0, 510 / KvCache.BlockTokens));
    }

    [Fact]
    public void Cached_parts_make_room_when_memory_runs_out()
    {
        var engine = new InferenceEngine(new EngineLimits(8, 4096, 99), Time);
        Request[] requests =
        [
            EngineRun.Request(0, 0, 800, 1) with { Prefix = [new(1, 800)] },
            EngineRun.Request(1, 1, 800, 1) with { Prefix = [new(2, 800)] },
            EngineRun.Request(2, 2, 801, 1) with { Prefix = [new(1, 800)] },
            EngineRun.Request(3, 3, 801, 1) with { Prefix = [new(1, 800)] },
        ];

        EngineRun.Serve(engine, requests).Select(s => s.Cached).ShouldBe([0, 0, 0, 800]);
        engine.Cache.Used.ShouldBe(0);
    }

    /// <summary>Rows of the facts page, which were computed independently.</summary>
    [Theory]
    [InlineData("Qwen2.5-3B", "H100", 1, 0.819, 2.67, 8.63, 0, 0.0138, 0.596, 1_869_000)]
    [InlineData("Llama-3.1-8B", "H100", 1, 0.969, 5.54, 21.7, 0, 0.0489, 1.06, 450_000)]
    [InlineData("Yi-34B", "H100", 2, 1.96, 13, 52, 8.53, 0.0459, 1.74, 331_000)]
    [InlineData("Llama-3.1-70B", "H100", 4, 2.38, 13.6, 53.2, 13, 0.0306, 1.32, 486_000)]
    [InlineData("CodeLlama-34B", "A100", 2, 1.73, 22.7, 152, 7.8, 0.0603, 5.04, 417_000)]
    [InlineData("Llama-3.1-8B", "L40S", 1, 2.03, 19.6, 64.3, 0, 0.19, 2.9, 191_000)]
    public void The_time_of_a_step_follows_from_the_shapes_of_model_and_accelerator(
        string model, string accelerator, int count, double t0, double w, double p, double l, double k, double a,
        double capacity)
    {
        ModelShape shape = ModelShape.Known.Single(m => m.Name == model).Shape;
        AcceleratorSection on = AcceleratorSection.Known.Single(x => x.Name == accelerator);

        StepConstants found = shape.On(on, count);

        (double Found, double Expected)[] pairs =
        [
            (found.Fixed, t0), (found.Weights, w), (found.Compute, p), (found.Traffic, l), (found.Context, k),
            (found.Attention, a), (shape.CapacityOn(on, count), capacity),
        ];
        pairs.ShouldAllBe(pair => Math.Abs(pair.Found - pair.Expected) <= 0.01 * pair.Expected);
    }
}
