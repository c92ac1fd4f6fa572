using Shouldly;
using TaskSwarm.Learning.Models;
using Xunit;

namespace TaskSwarm.Learning.Tests;

public sealed class NotANumberTests
{
    [Fact]
    public void A_diverged_model_has_one_fingerprint_on_x64_and_Arm()
    {
        float x64 = BitConverter.UInt32BitsToSingle(0xffc00000), arm = BitConverter.UInt32BitsToSingle(0x7fc00000);

        ModelFingerprint.Of([arm, arm, arm]).ShouldBe(ModelFingerprint.Of([x64, x64, x64]));
    }
}
