using System.Diagnostics;

namespace TaskSwarm.Store.Tests;

/// <summary>Changes mounts and permissions, where the system and the user's permissions allow it.</summary>
internal static class Mounts
{
    /// <summary>Runs a program such as <c>mount</c>.</summary>
    /// <returns>Whether it succeeded.</returns>
    public static bool Run(string program, params string[] arguments)
    {
        if (!OperatingSystem.IsLinux())
        {
            return false;
        }

        var start = new ProcessStartInfo(program, arguments) { RedirectStandardError = true };
        try
        {
            using Process process = Process.Start(start)!;
            process.StandardError.ReadToEnd();
            process.WaitForExit();
            return process.ExitCode == 0;
        }
        catch (System.ComponentModel.Win32Exception)
        {
            return false;
        }
    }

    /// <summary>Removes a mount even if it is busy. A process that another test is starting holds this one's open files
    /// until its program is loaded, also after they are closed here.</summary>
    public static void Detach(string where) => Run("umount", "--lazy", where);

    /// <summary>Mounts a folder or a file read-only at another path.</summary>
    public static bool ShowReadOnly(string what, string where) =>
        Run("mount", "--bind", what, where) && Run("mount", "-o", "remount,bind,ro", where);
}
