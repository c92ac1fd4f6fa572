using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using System.Text;

namespace TaskSwarm.App.Output;

/// <summary>Makes a console of Windows behave like other terminals.</summary>
[SupportedOSPlatform("windows")]
internal static class WindowsConsole
{
    private const int StandardOutput = -11;
    private const int StandardError = -12;
    private const uint VirtualTerminalProcessing = 0x4;

    /// <summary>Has all characters reach the screen, and files and pipes get UTF-8. The console's code page stays,
    /// since the shell goes on using it.</summary>
    public static void UseUnicode()
    {
        // Also true if a program that embeds this one has its own writer.
        if (Console.Out.Encoding is UnicodeEncoding || Console.Out.Encoding.CodePage == Encoding.UTF8.CodePage)
        {
            return;
        }

        // With this encoding, .NET gives the console characters instead of bytes.
        Console.OutputEncoding = Encoding.Unicode;
        if (Console.IsOutputRedirected)
        {
            Console.SetOut(new StreamWriter(Console.OpenStandardOutput()) { AutoFlush = true });
        }

        if (Console.IsErrorRedirected)
        {
            Console.SetError(new StreamWriter(Console.OpenStandardError()) { AutoFlush = true });
        }
    }

    /// <summary>Turns escape codes on; false if there is no console, or one that would show them as text.</summary>
    public static bool EnableColours()
    {
        nint screen = GetStdHandle(Console.IsOutputRedirected ? StandardError : StandardOutput);
        return GetConsoleMode(screen, out uint mode) && SetConsoleMode(screen, mode | VirtualTerminalProcessing);
    }

    [DllImport("kernel32")]
    private static extern nint GetStdHandle(int stream);

    [DllImport("kernel32")]
    private static extern bool GetConsoleMode(nint handle, out uint mode);

    [DllImport("kernel32")]
    private static extern bool SetConsoleMode(nint handle, uint mode);
}
