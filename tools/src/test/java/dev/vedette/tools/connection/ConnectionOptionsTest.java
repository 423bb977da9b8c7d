package dev.vedette.tools.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.Login;
import dev.vedette.tools.command.ToolException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

class ConnectionOptionsTest {

    private static final String PROFILE =
            "VEDETTE_SENTINEL=a,b:7 VEDETTE_USER=ann REDISCLI_AUTH=hush VEDETTE_CACERT=/ca";

    private final StringWriter notes = new StringWriter();

    @Command
    static final class AnyTool {
        @Mixin
        final ConnectionOptions options = new ConnectionOptions();
    }

    private static Environment environment(String variables) {
        return new Environment(Stream.of(variables.split(" "))
                .map(assignment -> assignment.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    }

    private ConnectionOptions resolve(String variables, String flags) throws ToolException {
        AnyTool tool = new AnyTool();
        new CommandLine(tool)
                .setErr(new PrintWriter(notes))
                .parseArgs(flags.isEmpty() ? new String[0] : flags.split(" "));
        tool.options.resolve(environment(variables), List.of());
        return tool.options;
    }

    @Test
    void theEnvironmentSuppliesEverything(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("password"), "from-file\n");
        ConnectionOptions options = resolve(PROFILE + " VEDETTE_MASTER_NAME=m VEDETTE_PASSWORD_FILE=" + file, "");
        assertEquals("[a:26379, b:7]", options.sentinels().toString());
        assertEquals("m", options.masterName());
        assertEquals(Login.ofText("ann", "from-file"), options.access.serverLogin());
        assertEquals(
                List.of("--user", "ann", "--tls", "--cacert", "/ca", "--password-file", file.toString()),
                options.access.arguments());
    }

    @Test
    void aFlagWins() throws Exception {
        ConnectionOptions options =
                resolve(PROFILE + " VEDETTE_PASSWORD_FILE=/missing", "-h a --user bob -a own --no-tls");
        assertEquals(List.of(), options.sentinels());
        assertEquals("a:6379", options.endpoint().toString());
        assertEquals(Login.ofText("bob", "own"), options.access.serverLogin());
        assertEquals(List.of("--user", "bob"), options.access.arguments());
        assertFalse(resolve(PROFILE, "-s /socket").access.usesTls());
        assertFalse(resolve(PROFILE + " VEDETTE_TLS=no", "").access.usesTls());
        assertEquals(
                Path.of("/other"), resolve(PROFILE, "--cacert /other").access.caFile());
    }

    @ParameterizedTest
    @CsvSource({
        "--node h:1, h:1",
        "-h h:1, h:1",
        "-h h -p 1, h:1",
        "-p 1, 127.0.0.1:1",
        "-h ::1 -p 1, [::1]:1",
        "--node [::1], [::1]:6379",
        "'', env:2"
    })
    void allSpellingsOfAnAddressAgree(String flags, String expected) throws Exception {
        assertEquals(expected, resolve("VEDETTE_NODE=env:2", flags).endpoint().toString());
    }

    @ParameterizedTest
    @CsvSource({
        "-h B, true",
        "--sentinel a:1, true",
        "-h c --trusted-host c, true",
        "-h c, false",
        "-p 6380, false",
        "-s /socket, false",
        "'--sentinel a,c', false"
    })
    void theEnvironmentsLoginIsOnlyForItsHosts(String flags, boolean sent) throws Exception {
        ConnectionOptions options = resolve(PROFILE + " VEDETTE_SENTINEL_USER=sam", flags);
        assertEquals(sent ? Login.ofText("ann", "hush") : Login.NONE, options.access.serverLogin());
        assertEquals(sent ? "sam" : null, options.ownSentinelLogin().user());
        assertEquals(!sent, notes.toString().contains("--trusted-host"), notes::toString);
    }

    @Test
    void aPasswordWithoutAnAddressIsForEveryHost() throws Exception {
        assertEquals(
                "hush",
                resolve("REDISCLI_AUTH=hush VEDETTE_NODE=", "-h c")
                        .access
                        .serverLogin()
                        .password());
    }

    @Test
    void theOtherEndOfATransferInheritsNothing() throws Exception {
        CredentialOptions main = resolve(PROFILE, "").access;
        CredentialOptions other = main.with("--from-", null, null, false, null, null, null);
        assertEquals(Login.NONE, other.serverLogin());
        assertNull(other.encryption());
        String overridden = "VEDETTE_SENTINEL= VEDETTE_USER= VEDETTE_CACERT= ";
        assertEquals(overridden, main.shellAssignments(environment(PROFILE)));
        assertEquals(overridden + "REDISCLI_AUTH= ", other.shellAssignments(environment(PROFILE)));
    }

    @ParameterizedTest
    @CsvSource({
        "VEDETTE_TLS=maybe, '', VEDETTE_TLS",
        "VEDETTE_TRUSTED_HOST=a/b, '', trusted host",
        "VEDETTE_CERT=/c, '', --key",
        "'VEDETTE_NODE=a,b', '', one server",
        "VEDETTE_NODE=a:0, '', invalid port",
        "A=, --tls --no-tls, only one",
        "A=, --node a -p 1, only one",
        "A=, --master-name m, --sentinel"
    })
    void invalidSettingsAreRefused(String variables, String flags, String text) {
        ToolException refusal = assertThrows(
                ToolException.class, () -> resolve(variables, flags).endpoint());
        assertEquals(ToolException.USAGE, refusal.status());
        assertTrue(refusal.toString().contains(text), refusal::toString);
    }
}
