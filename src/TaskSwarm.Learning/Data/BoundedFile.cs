namespace TaskSwarm.Learning.Data;

/// <summary>Reads files that a scenario names, up to a size.</summary>
internal static class BoundedFile
{
    /// <summary>Reads the bytes of a file.</summary>
    /// <exception cref="InvalidDataException">It is missing, unreadable or too large. The message is the end of a
    /// sentence.</exception>
    public static byte[] Read(string path, int maxBytes)
    {
        try
        {
            using FileStream file = File.OpenRead(path);
            if (file.Length > maxBytes)
            {
                throw TooLarge(file.Length, maxBytes);
            }

            byte[] bytes = new byte[file.Length];
            file.ReadExactly(bytes);
            return bytes;
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new InvalidDataException("there is no such file", error);
        }
        catch (Exception error) when (
            error is IOException or UnauthorizedAccessException or NotSupportedException or ArgumentException)
        {
            throw new InvalidDataException("it cannot be read", error);
        }
    }

    public static InvalidDataException TooLarge(long length, int maxBytes) =>
        new($"it has {length} bytes; the limit is {maxBytes}");
}
