using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Learning.Reinforcement;

/// <summary>
/// The latest decisions of an agent, from which it learns in random order (Lin 1992). Each observation is stored once:
/// the next step's is that after the action.
/// </summary>
/// <param name="capacity">Number of steps; older ones are overwritten.</param>
/// <param name="inputs">Numbers of an observation.</param>
internal sealed class ReplayMemory(int capacity, int inputs)
{
    private readonly float[] _observations = new float[capacity * inputs];
    private readonly int[] _actions = new int[capacity];
    private readonly float[] _rewards = new float[capacity];
    private readonly bool[] _ends = new bool[capacity];
    private readonly ulong[] _allowed = new ulong[capacity];
    private int _newest = -1;
    private int _learnable;

    /// <summary>Number of decisions whose outcome is known.</summary>
    public int Learnable => _learnable;

    /// <summary>Begins a step; the one before is then complete.</summary>
    public void Add(ReadOnlySpan<float> observation, ulong allowed)
    {
        _learnable += _newest >= 0 && _actions[_newest] != TrajectoryStep.NoAction && !_ends[_newest] ? 1 : 0;
        _newest = (_newest + 1) % capacity;
        _learnable -= _allowed[_newest] != 0 && _actions[_newest] != TrajectoryStep.NoAction ? 1 : 0;
        observation.CopyTo(_observations.AsSpan(_newest * inputs, inputs));
        _actions[_newest] = TrajectoryStep.NoAction;
        _rewards[_newest] = 0;
        _ends[_newest] = false;
        _allowed[_newest] = allowed;
    }

    /// <summary>Sets the action of the newest step.</summary>
    public void Act(int action) => _actions[_newest] = action;

    /// <summary>Adds a reward for the newest action.</summary>
    public void Reward(float reward)
    {
        if (_newest >= 0)
        {
            _rewards[_newest] += reward;
        }
    }

    /// <summary>The episode ended by the newest action.</summary>
    public void End()
    {
        if (_newest >= 0 && !_ends[_newest] && _actions[_newest] != TrajectoryStep.NoAction)
        {
            _ends[_newest] = true;
            _learnable++;
        }
    }

    /// <summary>Draws a decision whose outcome is known; there must be one.</summary>
    public int Draw(RandomStream random)
    {
        while (true)
        {
            int step = random.NextInt(capacity);
            if (_allowed[step] != 0 && _actions[step] != TrajectoryStep.NoAction && (step != _newest || _ends[step]))
            {
                return step;
            }
        }
    }

    /// <summary>The action and reward of a step, and whether the episode ended by it.</summary>
    public (int Action, float Reward, bool IsLast) this[int step] => (_actions[step], _rewards[step], _ends[step]);

    public int After(int step) => (step + 1) % capacity;

    /// <summary>What was observed before a step's action.</summary>
    public ReadOnlySpan<float> Observation(int step) => _observations.AsSpan(step * inputs, inputs);

    public ulong Allowed(int step) => _allowed[step];
}
