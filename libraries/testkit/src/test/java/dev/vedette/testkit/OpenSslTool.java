package dev.vedette.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs the {@code openssl} program in a directory, to create files as operators do and to serve as a reference. */
public record OpenSslTool(Path directory) {

    public static final String P256 = "-algorithm ec -pkeyopt ec_paramgen_curve:P-256";
    public static final String CA = "basicConstraints=critical,CA:true";

    /** @param output standard output and standard error */
    public record Result(boolean succeeded, String output) {}

    /** Runs a shell command line with empty input. */
    public Result attempt(String commandLine) throws IOException, InterruptedException {
        Need.OPENSSL.require();
        Program.Result result =
                Program.shell("exec 2>&1; " + commandLine).in(directory).run();
        return new Result(result.status() == 0, result.out());
    }

    /** Runs a shell command line that must succeed, and returns its output. */
    public String run(String commandLine) throws IOException, InterruptedException {
        Result result = attempt(commandLine);
        if (!result.succeeded) {
            throw new AssertionError(commandLine + ": " + result.output);
        }
        return result.output;
    }

    /** Creates NAME.key with these options of {@code openssl genpkey}. */
    public void key(String name, String options) throws IOException, InterruptedException {
        run("openssl genpkey " + options + " -out " + name + ".key");
    }

    /** Creates a self-signed CA, valid for two days. */
    public void authority(String name) throws IOException, InterruptedException {
        issue(name, name, 2, CA);
    }

    /** Creates NAME.crt with the subject CN=NAME. See {@link #issueTo}. */
    public void issue(String name, String issuer, int days, String... extensions)
            throws IOException, InterruptedException {
        issueTo("/CN=" + name, name, issuer, days, extensions);
    }

    /**
     * Creates NAME.crt for NAME.key, and that key (P-256) if it does not exist.
     *
     * @param issuer equal to {@code name} for a self-signed certificate
     * @param days -1 for an expired certificate
     */
    public void issueTo(String subject, String name, String issuer, int days, String... extensions)
            throws IOException, InterruptedException {
        if (!Files.exists(directory.resolve(name + ".key"))) {
            key(name, P256);
        }
        Files.writeString(directory.resolve("extensions"), String.join("\n", extensions) + "\n");
        String signer =
                issuer.equals(name) ? "-signkey " + name + ".key" : "-CA " + issuer + ".crt -CAkey " + issuer + ".key";
        run("openssl req -new -key %s.key -subj '%s' | openssl x509 -req %s -days %d -extfile extensions -out %1$s.crt"
                .formatted(name, subject, signer, days));
    }
}
