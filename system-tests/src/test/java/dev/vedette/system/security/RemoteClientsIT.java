package dev.vedette.system.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.OpenSslTool;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restrictions on clients that are not on loopback. Each node runs in its own network namespace with a second address. */
@Needs({Need.NAMESPACES, Need.REDIS})
class RemoteClientsIT {

    private static final String LOCAL = "-h 127.0.0.1";
    private static final String REMOTE = "-h 192.0.2.1";

    @TempDir
    Path directory;

    private RunningProgram start(String program, String config) throws Exception {
        Files.writeString(directory.resolve("node.conf"), "port 6379\n" + config);
        RunningProgram node = Program.of(
                        "unshare",
                        "--net",
                        "sh",
                        "-ec",
                        "ip link set lo up; ip address add 192.0.2.1/32 dev lo; exec \"$0\" node.conf",
                        Checkout.bin(program).toString())
                .in(directory)
                .start();
        node.awaitOutput(program.endsWith("sentinel") ? "Sentinel ID is" : "Ready to accept");
        return node;
    }

    private String cli(RunningProgram node, String arguments) throws Exception {
        return new OpenSslTool(directory)
                .attempt("nsenter --net --target " + node.pid() + " redis-cli " + arguments)
                .output()
                .strip();
    }

    private void assertReply(String part, RunningProgram node, String arguments) throws Exception {
        String reply = cli(node, arguments);
        assertTrue(reply.contains(part), arguments + ": " + reply);
    }

    @Test
    void protectedModeAndLocalOnlyCommands() throws Exception {
        String tls = " -p 6380 --tls --cacert ca.crt";
        String config =
                String.join("\n", Certificates.in(directory).issue("node").directives("node")) + """

                tls-port 6380
                tls-auth-clients no
                warm-up no
                enable-debug-command local
                enable-protected-configs local
                enable-module-command local
                """;
        try (RunningProgram node = start("vedette-server", config)) {
            // The reply races with the reset of the connection, so only the absence of an effect is certain.
            cli(node, REMOTE + " SET key value");
            cli(node, REMOTE + tls + " SET key value");
            assertEquals("0", cli(node, LOCAL + " EXISTS key"));
            Eventually.match("the refusal", () -> cli(node, REMOTE + " PING"), reply -> reply.contains("DENIED"));

            assertEquals("OK", cli(node, LOCAL + " CONFIG SET protected-mode no"));
            assertEquals("PONG", cli(node, REMOTE + tls + " PING"));
            assertReply("DEBUG command not allowed", node, REMOTE + " DEBUG SLEEP 0");
            assertReply("MODULE command not allowed", node, REMOTE + " MODULE LOAD none.so");
            assertReply("protected config", node, REMOTE + " CONFIG SET dbfilename other.rdb");
            assertEquals("OK", cli(node, LOCAL + " DEBUG SLEEP 0"));
            assertEquals("OK", cli(node, LOCAL + " CONFIG SET dbfilename other.rdb"));

            assertEquals("OK", cli(node, LOCAL + " CONFIG SET protected-mode yes requirepass secret"));
            assertReply("NOAUTH", node, REMOTE + " PING");
        }
    }

    @Test
    void aForwarderMakesNoRemoteClientLocal() throws Exception {
        String tls = "port 0\ntls-auth-clients no\ntls-replication yes\n"
                + String.join("\n", Certificates.in(directory).issue("node").directives("node"));
        Files.writeString(directory.resolve("redis.conf"), tls + "\ntls-port 6379\nenable-debug-command local");
        Files.writeString(
                directory.resolve("sentinel.conf"),
                tls + "\ntls-port 26379\nsentinel monitor mymaster 127.0.0.1 6379 1");
        String script = """
                ip link set lo up; ip address add 192.0.2.1/32 dev lo
                redis-server redis.conf &
                redis-server sentinel.conf --sentinel &
                exec "$0" forward --sentinel 127.0.0.1 --bind 0.0.0.0 --tls --cacert ca.crt
                """;
        try (RunningProgram forwarder = Program.of("unshare", "--net", "sh", "-ec", script, Checkout.bin("vedette"))
                .in(directory)
                .start()) {
            forwarder.awaitOutput("Ready to accept connections at");
            String client = " -p 6390 --tls --cacert ca.crt";
            assertEquals("OK", cli(forwarder, LOCAL + client + " DEBUG SLEEP 0"));
            cli(forwarder, REMOTE + client + " SET key value");
            assertEquals("0", cli(forwarder, LOCAL + client + " EXISTS key"));
            assertReply("only local clients are forwarded", forwarder, REMOTE + " -p 6390 PING");
        }
    }

    @Test
    void protectedModeOfASentinel() throws Exception {
        try (RunningProgram node = start("vedette-sentinel", "protected-mode yes\n")) {
            cli(node, REMOTE + " SENTINEL MONITOR m 127.0.0.1 1 2");
            assertReply("sentinel_masters:0", node, LOCAL + " INFO");
            Eventually.match("the refusal", () -> cli(node, REMOTE + " PING"), reply -> reply.contains("DENIED"));
        }
    }
}
