package dev.vedette.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.api.Role;
import dev.vedette.node.NodeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.ParameterException;

class NodeArgumentsTest {

    private static NodeArguments parse(String line) {
        return new NodeArguments(List.of(("--peers 10.0.0.1,10.0.0.2,10.0.0.3 " + line).split(" ")));
    }

    @Test
    void eachArgumentReachesItsOwner() {
        NodeArguments parsed = parse("--bind a b --master-port=7 --console-port 8 --port=9 --save --witness");
        assertEquals(List.of("--bind", "a", "b", "--port", "9", "--save"), parsed.ofServer);
        assertEquals(7, parsed.flags.masterPort);
        assertEquals(8, parsed.console.web.port);
        assertTrue(parsed.flags.witness);
    }

    @Test
    void theFileMayComeLast() {
        assertEquals(List.of("redis.conf", "--include", "more.conf"), parse("--include more.conf redis.conf").ofServer);
    }

    @Test
    void aPasswordMayLookLikeAFlag() {
        for (String password : List.of("--witness", "-h", "--a=b", "--console-port")) {
            NodeArguments parsed = parse("--requirepass " + password);
            assertEquals(List.of("--requirepass", password), parsed.ofServer);
            assertFalse(parsed.flags.witness);
        }
    }

    @Test
    void aPasswordFileMustHaveAPassword(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("password");
        NodeFlags flags = parse("--requirepass-file " + file).flags;
        System.Logger log = System.getLogger("node");
        assertThrows(IOException.class, () -> flags.password(log));
        for (String text : List.of("\nsecond", "", "\ufeff\r\n")) {
            Files.writeString(file, text);
            assertThrows(IOException.class, () -> flags.password(log));
        }
        Files.writeString(file, "\ufeffa 'b' #\u00e9\r\n");
        assertEquals("a 'b' #\u00c3\u00a9", flags.password(log));
    }

    @Test
    void anonymousAccessNeedsNoRole() {
        Map.of("--console-anonymous --port 1", Role.ADMINISTRATOR, "--console-anonymous viewer --port 1", Role.VIEWER)
                .forEach((line, role) -> {
                    NodeArguments parsed = parse(line);
                    assertEquals(role, parsed.console.access.options(null).anonymous());
                    assertEquals(List.of("--port", "1"), parsed.ofServer);
                });
    }

    @Test
    void theFailureTimeoutIsANumberOrAuto() {
        assertEquals(2000, parse("--down-after-milliseconds 2000").flags.downAfterMillis);
        assertEquals(NodeOptions.AUTO, parse("--down-after-milliseconds auto").flags.downAfterMillis);
        assertThrows(ParameterException.class, () -> parse("--down-after-milliseconds soon"));
    }

    @Test
    void invalidFlagsAreRefused() {
        for (String line : List.of("--master-port", "--console-typo 1", "--console-set-user ann:viewer")) {
            assertThrows(ParameterException.class, () -> parse(line), line);
        }
        for (String line : List.of("--master-port 65536", "--down-after-milliseconds 0", "--master-name a,b")) {
            IOException refusal =
                    assertThrows(IOException.class, () -> parse(line).flags.options(List.of("10.0.0.1"), Set.of()));
            assertTrue(refusal.toString().contains(line.substring(0, line.indexOf(' '))), line);
        }
    }
}
