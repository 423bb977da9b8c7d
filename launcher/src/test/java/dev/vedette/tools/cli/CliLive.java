package dev.vedette.tools.cli;

import dev.vedette.testkit.Peer;
import dev.vedette.testkit.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares {@code vedette cli} with redis-cli 8.8. */
class CliLive {

    @Test
    void printsWhatRedisCliPrints(@TempDir Path scratch) throws IOException {
        long seed = Long.getLong("vedette.peers.seed", 1);
        String reference = Peer.REDIS8.program().replaceFirst("server$", "cli");
        String input = CliComparison.script(seed, 500) + CliComparison.nestedMaps(seed, 300) + """
    info keyspace
    cluster info
    client tracking on
    get n
    incr n
    get n
    flushall
    ping
    exit now
    ping
    """;
        try (Servers servers = new Servers(scratch)) {
            int port = servers.start(Peer.REDIS8).port();
            CliComparison.inPipe(reference, port, input);
            // On a terminal, redis-cli does not escape this control character.
            CliComparison.onTerminal(
                    reference, port, Files.writeString(scratch.resolve("input"), input.replace("\\200", "")));
        }
    }
}
