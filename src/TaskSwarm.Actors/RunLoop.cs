namespace TaskSwarm.Actors;

/// <summary>
/// Executes a run on the calling thread: opens a window, has the workers execute its regions and the supervisors handle
/// agents that crashed, lets the kernel commit it, and repeats.
/// </summary>
/// <param name="run">The run.</param>
/// <param name="workers">The threads that execute the regions.</param>
/// <param name="actors">The agents' actors; null if the workers call the agents directly.</param>
/// <param name="pace">Limits the run to a multiple of real time; null: no limit.</param>
/// <param name="cancellation">Ends the run after a window, or in a strategy's computation.</param>
internal sealed class RunLoop(
    RunCore run, WorkerTeam workers, ActorTree? actors, RunPace? pace, CancellationToken cancellation)
{
    private ExchangeVerdict _verdict;

    /// <summary>Executes the run.</summary>
    /// <returns>The result; null if the run was paused, or if another process commits it.</returns>
    /// <exception cref="ActorRuntimeException">The runtime failed, or with an inner
    /// <see cref="WindowExchangeException"/>, another process was lost.</exception>
    public RunResult? Execute()
    {
        try
        {
            while (_verdict != ExchangeVerdict.Pause)
            {
                pace?.Await(run, actors, cancellation);

                // In a distributed run all processes stop after the same window, as the exchange decides.
                bool stop = run.Exchange is null
                    ? cancellation.IsCancellationRequested
                    : _verdict == ExchangeVerdict.Stop;
                if (stop || !run.TryOpenWindow(out Window window))
                {
                    return End(stop);
                }

                ExecuteWindow(window);
            }

            return null;
        }
        catch (Exception error)
        {
            throw new ActorRuntimeException(
                $"The run failed after window [{run.Window.Number}] at {run.Progress.Now}: {error.Message}",
                error);
        }
    }

    private void ExecuteWindow(in Window window)
    {
        workers.Execute(window);
        HandleCrashes();
        if (run.Exchange is IWindowExchange exchange)
        {
            // Only a broken exchange drops a window. Accept then throws, and no other process sees the window.
            if (!run.IsWindowDropped)
            {
                Await(arrived => exchange.Send(run, arrived));
            }

            _verdict = exchange.Accept(run);
        }

        run.CommitWindow();
        actors?.Dispatcher.Process();
        if ((run.Exchange as IMovingExchange)?.HandOver(run) == true)
        {
            actors?.DropLeavers();
        }

        actors?.Follow();
        run.Recorder?.HoldUntilReady();
    }

    /// <summary>Agents that crashed handle the rest of their window once their supervisors have acted.</summary>
    private void HandleCrashes()
    {
        foreach (RegionCore region in run.Regions)
        {
            if (region.IsRemote || region.Crashed.Count == 0)
            {
                continue;
            }

            foreach (CrashedAgent crashed in region.Crashed)
            {
                while (GoOn(crashed.Cell, region) is not null)
                {
                }
            }

            run.Exchange?.Close(region);
        }
    }

    private AgentCrash? GoOn(AgentCell agent, RegionCore region) =>
        actors is null ? agent.Resume(region) : actors.GoOn(agent, region);

    private RunResult? End(bool interrupted)
    {
        if (run.Exchange is IWindowExchange exchange)
        {
            Await(arrived => exchange.SendEnd(run, arrived));
            exchange.AcceptEnd(run);
        }

        return run.CommitsEvents ? run.Finish(interrupted) : null;
    }

    private static void Await(Action<Action> begin)
    {
        // Spinning would take the processor from the threads that receive.
        var done = new ManualResetEventSlim(false, spinCount: 0);
        begin(done.Set);
        done.Wait(Timeout.Infinite);
    }
}
