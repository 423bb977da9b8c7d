package dev.vedette.system.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** ACL and configuration files may name any command of Redis 7.0 to 8, even one that this server lacks. */
class CommandNamesTest {

    private static final Reply OK = new Reply.Simple("OK");

    /** Returns every command and subcommand of Redis 7.0 to 8.10 and its bundled modules, except Sentinel's. */
    private static List<String> names() throws IOException {
        try (InputStream file =
                Objects.requireNonNull(CommandNamesTest.class.getResourceAsStream("/redis-commands.txt"))) {
            return new String(file.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .toList();
        }
    }

    @Test
    void rulesMayNameEveryCommand() throws IOException {
        MemoryClient client = new MemoryServer().client();
        for (String name : names()) {
            assertEquals(OK, client.command("ACL", "SETUSER", "taker", "reset", "+@all", "-" + name), name);
            assertEquals(OK, client.command("ACL", "SETUSER", "giver", "reset", "+" + name), name);
            assertTrue(commands(client, "taker").endsWith(" -" + name), () -> commands(client, "taker"));
            assertTrue(commands(client, "giver").endsWith(" +" + name), () -> commands(client, "giver"));
        }
    }

    private static String commands(MemoryClient client, String user) {
        Reply.Array reply = (Reply.Array) Objects.requireNonNull(client.command("ACL", "GETUSER", user));
        return new String(((Reply.Bulk) reply.values().get(5)).bytes(), StandardCharsets.UTF_8);
    }

    @Test
    void everyCommandCanBeRenamedAway() throws IOException {
        String[] lines = Stream.concat(
                        names().stream(),
                        Stream.of(
                                "control",
                                "clusterscan",
                                "ft.cursor",
                                "ft.drop",
                                "_ft.shard",
                                "_ft.define",
                                "_ts.shard"))
                .filter(name -> !name.contains("|"))
                .map(name -> "rename-command " + name.toUpperCase(Locale.ROOT) + " \"\"")
                .toArray(String[]::new);
        assertTrue(new MemoryServer(lines).store.commands.all().isEmpty());
    }

    @Test
    void usersOfRedis8LoadAndStayAsTheyWere() {
        String rules = "-@all +@read +@search -ft.dropindex -vsim +waitaof";
        MemoryClient client = new MemoryServer("user eight on nopass ~* " + rules).client();
        assertTrue(commands(client, "eight").contains("-vsim"), () -> commands(client, "eight"));
        assertTrue(commands(client, "eight").contains("+waitaof"), () -> commands(client, "eight"));
        assertEquals(OK, client.command("AUTH", "eight", "any"));
        assertTrue(client.command("GET", "k") instanceof Reply.Null, "may read");
        Reply unknown = Objects.requireNonNull(client.command("FT.SPELLCHECK", "i", "x"));
        assertTrue(unknown.toString().contains("FT.SPELLCHECK is not supported"), unknown::toString);
    }
}
