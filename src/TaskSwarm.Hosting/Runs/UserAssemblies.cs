using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using System.Security.Cryptography;

namespace TaskSwarm.Hosting.Runs;

/// <summary>The assemblies of a user's program: its own, and the libraries that it references, except those of .NET and
/// of TaskSwarm.</summary>
internal static class UserAssemblies
{
    private const int HashBytes = 8;

    private static readonly string[] PlatformNames = ["System", "Microsoft", "netstandard", "mscorlib"];

    /// <summary>A hash of the code of a program and its libraries, as 16 hexadecimal digits.</summary>
    /// <returns>Null if the program is TaskSwarm itself, or does not reference TaskSwarm (such as a test runner).
    /// </returns>
    public static string? HashOf(Assembly? program)
    {
        if (program is null || IsTaskSwarm(program))
        {
            return null;
        }

        Assembly[] assemblies = [.. WithReferences(program)];
        if (!assemblies.Any(IsTaskSwarm))
        {
            return null;
        }

        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (Assembly assembly in assemblies.Where(static each => !IsTaskSwarm(each)))
        {
            if (!TryAddCode(hash, assembly))
            {
                hash.AppendData(assembly.ManifestModule.ModuleVersionId.ToByteArray());
            }
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset(), 0, HashBytes);
    }

    /// <summary>Whether an assembly is a user's own, or a library that TaskSwarm does not bring along.</summary>
    public static bool Includes(Assembly assembly) => FirstWordOf(assembly.GetName()) is var word
        && !PlatformNames.Contains(word) && word is not ("Akka" or "Serilog") && !IsTaskSwarm(assembly);

    /// <summary>Checks both name and product attribute: a user's project may be named like TaskSwarm.Demo, and the
    /// samples have TaskSwarm's product attribute.</summary>
    private static bool IsTaskSwarm(Assembly assembly) => FirstWordOf(assembly.GetName()) == nameof(TaskSwarm)
        && assembly.GetCustomAttribute<AssemblyProductAttribute>()?.Product == nameof(TaskSwarm);

    private static string FirstWordOf(AssemblyName name) => name.Name!.Split('.')[0];

    /// <summary>A program and its transitive references, sorted by name. The references of TaskSwarm's own assemblies
    /// are not followed.</summary>
    private static SortedDictionary<string, Assembly>.ValueCollection WithReferences(Assembly program)
    {
        var found = new SortedDictionary<string, Assembly>(StringComparer.Ordinal);
        var open = new Queue<Assembly>([program]);
        while (open.TryDequeue(out Assembly? assembly))
        {
            if (!found.TryAdd(assembly.GetName().Name!, assembly) || IsTaskSwarm(assembly))
            {
                continue;
            }

            foreach (AssemblyName name in assembly.GetReferencedAssemblies())
            {
                if (!PlatformNames.Contains(FirstWordOf(name)) && TryLoad(name) is Assembly used)
                {
                    open.Enqueue(used);
                }
            }
        }

        return found.Values;
    }

    private static Assembly? TryLoad(AssemblyName name)
    {
        try
        {
            return Assembly.Load(name);
        }
        catch (Exception e) when (e is IOException or BadImageFormatException)
        {
            // Skip a missing optional dependency: code that cannot be loaded cannot affect a run.
            return null;
        }
    }

    /// <summary>Adds an assembly's metadata, method bodies and resources to a hash. Hashing the module id would be
    /// simpler, but that id depends on the build folder, so nodes that each compile the same program could not work
    /// together.</summary>
    /// <returns>False if the assembly has no file, or if the file was replaced after loading.</returns>
    private static bool TryAddCode(IncrementalHash hash, Assembly assembly)
    {
        try
        {
            using var file = new PEReader(File.OpenRead(assembly.Location), PEStreamOptions.PrefetchEntireImage);
            MetadataReader metadata = file.GetMetadataReader();
            if (metadata.GetGuid(metadata.GetModuleDefinition().Mvid) != assembly.ManifestModule.ModuleVersionId)
            {
                return false;
            }

            hash.AppendData(WithoutFolder(file, metadata));
            foreach (MethodDefinitionHandle method in metadata.MethodDefinitions)
            {
                int address = metadata.GetMethodDefinition(method).RelativeVirtualAddress;
                AddBytes(hash, file, address, address == 0 ? 0 : file.GetMethodBody(address).Size);
            }

            DirectoryEntry resources = file.PEHeaders.CorHeader!.ResourcesDirectory;
            AddBytes(hash, file, resources.RelativeVirtualAddress, resources.Size);
            return true;
        }
        catch (Exception e)
            when (e is IOException or ArgumentException or BadImageFormatException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>The metadata with the parts that depend on the build folder set to zero: the module id, and the
    /// addresses of constant arrays, which are stored after the PDB path. The arrays' content is still covered, because
    /// the compiler names each array by a hash of its content.</summary>
    private static byte[] WithoutFolder(PEReader file, MetadataReader metadata)
    {
        byte[] bytes = [.. file.GetMetadata().GetContent()];
        Array.Clear(bytes, metadata.GetHeapMetadataOffset(HeapIndex.Guid), metadata.GetHeapSize(HeapIndex.Guid));
        Array.Clear(
            bytes, metadata.GetTableMetadataOffset(TableIndex.FieldRva),
            metadata.GetTableRowCount(TableIndex.FieldRva) * metadata.GetTableRowSize(TableIndex.FieldRva));
        return bytes;
    }

    private static void AddBytes(IncrementalHash hash, PEReader file, int address, int size)
    {
        if (size > 0)
        {
            hash.AppendData(file.GetSectionData(address).GetContent(0, size).AsSpan());
        }
    }
}
