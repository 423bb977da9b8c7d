package dev.vedette.system.jobs;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.NpmProject;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A job queue in another process. Its arguments are a {@link Target}'s mode, a stop file, and the target's addresses. It prints
 * {@code added N} and {@code done N} for each job, and {@code stopped} once it has seen the stop file.
 */
record ScriptQueue(String name, RunningProgram process, Path stopFile) implements JobQueue {

    /** Either {@code cluster} or {@code sentinel} with ports, or {@code url} with one URL. */
    record Target(String mode, List<?> addresses) {

        static Target seedsOf(Deployment deployment) {
            return new Target(deployment.isCluster() ? "cluster" : "sentinel", deployment.seedPorts());
        }

        static Target url(int port, int database) {
            return new Target("url", List.of("redis://127.0.0.1:" + port + "/" + database));
        }

        static Target url(int port, String password) {
            return new Target("url", List.of("redis://:" + password + "@127.0.0.1:" + port + "/0"));
        }
    }

    static JobQueue bullMq(Target target, Path directory) throws Exception {
        return start("BullMQ", "node", NpmProject.install("bullmq", "jobs.js"), target, directory);
    }

    /** Needs the interpreter that {@code scripts/install-test-tools.sh celery} installs. */
    static JobQueue celery(Target target, Path directory) throws IOException {
        return start(
                "Celery", "celery-python", Checkout.file("system-tests/src/test/celery/jobs.py"), target, directory);
    }

    private static JobQueue start(String library, String interpreter, Path script, Target target, Path directory)
            throws IOException {
        String name = library + "-" + target.mode();
        Path home = Files.createTempDirectory(directory, name);
        Path stopFile = home.resolve("stop");
        Program program = Program.of(interpreter, script, target.mode(), stopFile, target.addresses());
        return new ScriptQueue(name, program.start(home.resolve("out"), home.resolve("err")), stopFile);
    }

    @Override
    public Progress progress() throws IOException {
        if (!process.isAlive()
                || process.err().contains("UNBLOCKED")
                || process.err().contains("READONLY")) {
            throw new Eventually.Hopeless(name + " has failed: " + process.err());
        }
        List<String> lines = process.out().lines().toList();
        return new Progress(lines.contains("stopped"), jobs(lines, "added "), jobs(lines, "done "));
    }

    private static List<String> jobs(List<String> lines, String prefix) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    @Override
    public void stopAdding() throws IOException {
        Files.createFile(stopFile);
    }

    @Override
    public void close() {
        process.close();
    }

    @Override
    public String toString() {
        return name;
    }
}
