package dev.vedette.training.aot;

import dev.vedette.file.Directories;
import dev.vedette.net.ToolVariables;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.URL;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Builds the AOT caches of an installation. For each cache, it starts a process of that type on the current JVM, runs
 * its {@link TrainingWorkload} and stops it.
 *
 * <p>A cache is valid only for the same jars and JVM. The JVM detects a different JVM but not always different jars, so
 * all caches are deleted when the jars, options or JVM change. For JVMs that do check, the jars get a fixed
 * modification time that survives packaging. {@code aot/java.home} records which JVM built the caches.
 */
final class AotCaches {

    private static final FileTime JAR_TIME = FileTime.from(Instant.parse("2026-01-01T00:00:00Z"));

    /** The exit status after SIGKILL, which may leave a truncated cache. */
    private static final int KILLED = 128 + 9;

    private final Path lib;
    private final Path caches;
    private final boolean quick;
    private final PrintStream out;
    /** Guarded by {@code this}. Once set, no process is started and no failure is recorded. */
    private boolean aborted;

    /**
     * Creates a builder.
     *
     * @param lib the installation's jar directory
     * @param quick whether to train only for a fast start, without useful JIT profiles
     * @param out receives one line per cache
     */
    AotCaches(Path lib, boolean quick, PrintStream out) {
        this.lib = lib;
        this.caches = lib.resolve("aot");
        this.quick = quick;
        this.out = out;
    }

    /** Returns the directory of the running program's jars. */
    static Path installedLib() {
        URL jar = AotCaches.class.getProtectionDomain().getCodeSource().getLocation();
        return Path.of(URI.create(jar.toString())).resolveSibling("").normalize();
    }

    /**
     * Builds the missing caches. Only one process does so at a time.
     *
     * @param wait whether to wait for another process's build, instead of leaving the work to it
     * @param together the number of caches to build in parallel; a training run is idle about half the time
     * @return whether all caches now exist
     */
    boolean make(Collection<Kind> kinds, int together, boolean wait) throws IOException, InterruptedException {
        Files.createDirectories(caches);
        try (FileChannel guard =
                        FileChannel.open(caches.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = wait ? guard.lock() : guard.tryLock()) {
            if (lock == null) {
                out.println("Another process is already building the AOT caches.");
                return false;
            }
            removeOutdated();
            List<Kind> missing = kinds.stream()
                    .filter(kind -> !Files.exists(cache(kind)) || (!quick && Files.exists(quickMarker(kind))))
                    .toList();
            if (missing.isEmpty()) {
                out.println("The AOT caches are up to date.");
                return true;
            }
            Path work = Files.createTempDirectory("vedette-training");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(work)));
            try {
                return make(missing, together, work);
            } finally {
                cleanUp(work); // A normal exit skips the shutdown hooks.
            }
        }
    }

    /** Kills the training processes and deletes their files. Runs at exit, also after SIGINT or SIGTERM. */
    private synchronized void cleanUp(Path work) {
        aborted = true;
        List<ProcessHandle> running = ProcessHandle.current().descendants().toList();
        running.forEach(ProcessHandle::destroyForcibly);
        ProcessHandle.current().children().forEach(child -> child.onExit().join());
        try {
            Directories.delete(work);
        } catch (IOException e) {
            out.println("Cannot delete " + work + ": " + e);
        }
    }

    private boolean make(List<Kind> kinds, int together, Path work) throws IOException, InterruptedException {
        TrainingWorkload workloads = new TrainingWorkload(
                work, quick, (kind, javaOptions, arguments) -> start(work, kind, javaOptions, arguments));
        List<Callable<Boolean>> trainings = new ArrayList<>();
        for (Kind kind : kinds) {
            TrainingWorkload.Training training = workloads.of(kind);
            trainings.add(() -> make(training, work));
        }
        try (ExecutorService workers = Executors.newFixedThreadPool(together)) {
            boolean all = true;
            for (Future<Boolean> made : workers.invokeAll(trainings)) {
                all &= made.get();
            }
            return all;
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
    }

    private boolean make(TrainingWorkload.Training training, Path work) throws IOException, InterruptedException {
        long began = System.nanoTime();
        Kind kind = training.kind();
        Path unfinished = caches.resolve(kind + ".new");
        Files.deleteIfExists(unfinished); // Left by an interrupted build.
        Process process = start(
                work,
                kind,
                List.of("-XX:AOTCacheOutput=" + unfinished, "-Dvedette.training=true"),
                training.arguments());
        try {
            training.workload().run(process);
            process.destroy();
            if (!process.waitFor(TrainingClient.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException("the training process did not exit");
            }
            if (!Files.exists(unfinished)) {
                throw new IOException("the training run produced no AOT cache");
            }
            if (process.exitValue() == KILLED || !isCurrent()) {
                out.println("Discarded the AOT cache " + kind + ": the training was killed or the jars have changed.");
                return false;
            }
            if (quick) {
                Files.writeString(quickMarker(kind), "");
            }
            // Rename atomically: a process may start at any time, and running ones have the old file mapped.
            move(unfinished, cache(kind));
            if (!quick) {
                Files.deleteIfExists(quickMarker(kind));
            }
            Files.deleteIfExists(failure(kind));
            out.println("AOT cache " + kind + ": " + (Files.size(cache(kind)) >> 20) + " MiB, built in "
                    + Duration.ofNanos(System.nanoTime() - began).toSeconds() + " s");
            return true;
        } catch (IOException e) {
            recordFailure(kind, log(work, kind), e);
            return false;
        } finally {
            process.destroyForcibly();
            Files.deleteIfExists(unfinished);
            Files.deleteIfExists(caches.resolve(kind + ".new.config"));
        }
    }

    private synchronized void recordFailure(Kind kind, Path log, IOException cause) throws IOException {
        if (!aborted) {
            out.println(
                    "WARNING: no AOT cache for " + kind + ", so the program will start slowly: " + cause.getMessage());
            Files.readAllLines(log).forEach(line -> out.println("    " + line));
            Files.copy(log, failure(kind), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private Path cache(Kind kind) {
        return caches.resolve(kind + ".aot");
    }

    /** Returns the marker of a cache from a quick training run. */
    private Path quickMarker(Kind kind) {
        return caches.resolve(kind + ".quick");
    }

    /** Returns the failure marker. While it exists, the scripts in bin/ do not retry automatically. */
    private Path failure(Kind kind) {
        return caches.resolve(kind + ".failed");
    }

    private static Path log(Path work, Kind kind) {
        return work.resolve(kind + ".log");
    }

    private synchronized Process start(Path work, Kind kind, List<String> javaOptions, List<String> arguments)
            throws IOException {
        if (aborted) {
            throw new IOException("the build was interrupted");
        }
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        kind.options().forEach(options -> command.add("@" + lib.resolve("jvm/" + options + ".options")));
        command.add("-Djava.library.path=" + lib.resolve("native"));
        command.add("-Djava.security.properties=" + lib.resolve("jvm/security.properties"));
        if (quick) {
            command.addAll(List.of(
                    "-XX:TieredStopAtLevel=1",
                    "-XX:-AOTRecordTraining",
                    "-XX:Tier0InvokeNotifyFreqLog=7",
                    "-XX:Tier0BackedgeNotifyFreqLog=10"));
        }
        command.addAll(javaOptions);
        command.addAll(List.of("-cp", lib.resolve("launcher.jar").toString(), kind.mainClass()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        ToolVariables.ALL.forEach(builder.environment()::remove);
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS"));
        return builder.directory(work.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log(work, kind).toFile()))
                .start();
    }

    private void removeOutdated() throws IOException {
        List<Path> jars = files(lib, ".jar");
        for (Path jar : jars) {
            if (!Files.getLastModifiedTime(jar).equals(JAR_TIME) && Files.isWritable(jar)) {
                Files.setLastModifiedTime(jar, JAR_TIME);
            }
        }
        if (!isCurrent()) {
            for (String ending : List.of(".aot", ".failed", ".quick")) {
                for (Path outdated : files(caches, ending)) {
                    Files.delete(outdated);
                }
            }
            Files.writeString(caches.resolve("java.home"), System.getProperty("java.home") + "\n");
            Files.writeString(caches.resolve("stamp"), stamp(jars));
        }
    }

    /** Returns whether the cache directory belongs to the jars, options and JVM that are installed now. */
    private boolean isCurrent() throws IOException {
        Path stampFile = caches.resolve("stamp");
        return Files.exists(stampFile) && Files.readString(stampFile).equals(stamp(files(lib, ".jar")));
    }

    private String stamp(List<Path> jars) throws IOException {
        MessageDigest digest;
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
        for (Path file : Stream.concat(jars.stream(), files(lib.resolve("jvm"), ".options").stream())
                .toList()) {
            digest.update(Files.readAllBytes(file));
        }
        return lib + " " + System.getProperty("java.home") + " " + Runtime.version() + " "
                + HexFormat.of().formatHex(digest.digest()) + "\n";
    }

    private static List<Path> files(Path directory, String ending) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(p -> p.toString().endsWith(ending)).sorted().toList();
        }
    }

    private static void move(Path from, Path to) throws IOException {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException other) {
            Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
