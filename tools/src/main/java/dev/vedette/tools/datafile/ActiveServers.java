package dev.vedette.tools.datafile;

import static dev.vedette.tools.disk.DurableFiles.name;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.host.InvalidConfigException;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.tools.host.ToolProcess;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Detects servers that use data files. Current Vedette servers hold a lock on their directory. Redis, Valkey and earlier
 * versions are found through {@code /proc}, which shows only the processes that this user may inspect.
 */
public final class ActiveServers {

    private static final String SERVER_CLASS = "dev.vedette.launcher.ServerMain";

    private ActiveServers() {}

    /** Returns the directory's exclusive lock, or throws if a server uses the directory. */
    public static Closeable lockOut(Path directory) throws IOException, ToolException {
        Path real = directory.toRealPath();
        Closeable lock = ToolProcess.get().lockDirectory(real);
        Optional<Path> server = find(process -> real.equals(dataDirectory(process)));
        if (lock != null && server.isEmpty()) {
            return lock;
        }
        if (lock != null) {
            lock.close();
        }
        throw ToolException.refused(directory + " is in use by a running server"
                + server.map(process -> " (pid " + name(process) + ")").orElse("") + "; stop it first");
    }

    /** Throws if another process has one of the files open for writing. */
    public static void requireNoWriter(List<Path> files) throws IOException, ToolException {
        for (Path file : files) {
            if (!Files.exists(file)) {
                continue;
            }
            Path real = file.toRealPath();
            Optional<Path> writer = find(process -> writes(process, real));
            if (writer.isPresent()) {
                throw ToolException.refused(
                        file + " is in use by a running process (pid " + name(writer.get()) + "); stop it first");
            }
        }
    }

    private interface ProcessTest {
        boolean matches(Path process) throws IOException, InvalidConfigException;
    }

    private static Optional<Path> find(ProcessTest test) throws IOException {
        String self = Long.toString(ProcessHandle.current().pid());
        for (Path process : DurableFiles.list(Path.of("/proc"))) {
            try {
                if (name(process).matches("\\d+") && !name(process).equals(self) && test.matches(process)) {
                    return Optional.of(process);
                }
            } catch (IOException | UncheckedIOException | InvalidConfigException notInspectable) {
                // The process has exited or belongs to another user.
            }
        }
        return Optional.empty();
    }

    private static boolean writes(Path process, Path file) throws IOException {
        for (Path descriptor : DurableFiles.list(process.resolve("fd"))) {
            try {
                if (Files.readSymbolicLink(descriptor).equals(file) && Files.isSameFile(descriptor, file)) {
                    // The flags are octal, and the lowest two bits are 0 for O_RDONLY.
                    String info = Files.readString(process.resolve("fdinfo").resolve(name(descriptor)));
                    if (info.lines().anyMatch(line -> line.matches("flags:.*[12]"))) {
                        return true;
                    }
                }
            } catch (IOException closed) {
                // Busy servers close descriptors all the time.
            }
        }
        return false;
    }

    /** Returns the process's data directory, or the empty path if it is not a server. */
    private static Path dataDirectory(Path process) throws IOException, InvalidConfigException {
        String program =
                ByteText.of(Files.readAllBytes(process.resolve("comm"))).strip();
        String commandLine = ByteText.of(Files.readAllBytes(process.resolve("cmdline")));
        if (commandLine.contains("--sentinel") || commandLine.contains("[sentinel]")) {
            return Path.of("");
        }
        if (program.equals("redis-server") || program.equals("valkey-server")) {
            return process.resolve("cwd").toRealPath();
        }
        List<String> arguments = List.of(commandLine.split("\0", -1));
        int main = arguments.indexOf(SERVER_CLASS);
        boolean sameFileSystem = main >= 0 && Files.isSameFile(process.resolve("root"), Path.of("/"));
        // The command line parser takes arguments with other characters from the current process.
        if (!sameFileSystem || commandLine.chars().anyMatch(c -> c >= 0x7f)) {
            return Path.of("");
        }
        Path directory = ServerEngine.get()
                .dataDirectory(
                        arguments.subList(main + 1, arguments.size() - 1),
                        process.resolve("cwd").toRealPath());
        return directory == null ? Path.of("") : directory.toRealPath();
    }
}
