package dev.vedette.store.family.scripting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.RespEncoder;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ScriptEvictionTest {

    private final MemoryServer server = new MemoryServer();
    private final MemoryClient client = server.client();

    private static String sha1(String source) {
        return Sha1.hex(ByteText.bytes(source), 0, source.length());
    }

    private boolean runsByName(String source) {
        return !Objects.requireNonNull(client.command("EVALSHA", sha1(source), "0"))
                .isError();
    }

    @Test
    void generatedScriptsEvictOnlyUnusedScriptsFromEval() {
        List.of("return 'unused'", "return 'used'", "return 'loaded later'")
                .forEach(source -> client.command("EVAL", source, "0"));
        client.command("SCRIPT", "LOAD", "return 'loaded'");
        client.command("SCRIPT", "LOAD", "return 'loaded later'");
        for (int i = 0; i < 20_000; i++) {
            client.command("EVAL", "return '" + i + "x".repeat(1000) + "'", "0");
            assertTrue(i % 400 > 0 || runsByName("return 'used'"));
        }
        assertFalse(runsByName("return 'unused'"));
        assertTrue(runsByName("return 'loaded'") && runsByName("return 'loaded later'"));
        assertEquals(502, server.store.scripting.scriptCount());
        assertEquals(19_502, server.store.stats.get(Counter.EVICTED_SCRIPTS));
        long bytes = server.store.scripting.scriptBytes() + server.store.scripting.scriptMemoryBytes();
        assertTrue(bytes < 5_000_000, bytes + " bytes remain of 20 MB of scripts");
    }

    @Test
    void aMastersScriptsAreNotEvicted() {
        client.command("REPLICAOF", "127.0.0.1", "7000");
        for (int i = 0; i < 600; i++) {
            server.store.master.apply(RespEncoder.command("EVAL", "return " + i, "0"));
        }
        assertTrue(runsByName("return 0"));
    }
}
