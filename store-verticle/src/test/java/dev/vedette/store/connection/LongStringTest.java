package dev.vedette.store.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.vedette.commands.Args;
import dev.vedette.keyspace.Entries;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.feed.CommandFeed;
import dev.vedette.store.command.feed.RequestParser;
import dev.vedette.store.command.feed.RequestParser.Found;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A large string keeps the connection's input array, and APPEND and SETRANGE do not copy it. */
class LongStringTest {

    private static final byte[] KEY = {'s'};
    private static final int PART_BYTES = 64 << 10;

    private final MemoryServer server = new MemoryServer();
    private final MemoryClient client = server.client();

    @ParameterizedTest
    @ValueSource(ints = {(1 << 20) + 1, 3 << 20, 100 << 20})
    void theFirstAppendDoesNotCopyIt(int length) {
        set(length);
        byte[] before = array();
        client.command("APPEND", "s", "tail");
        client.command("SETRANGE", "s", Integer.toString(length), "TAIL");
        client.command("SETRANGE", "s", "0", "head");
        assertSame(before, array());
        assertEquals("headx", text(0, 5));
        assertEquals("xTAIL", text(length - 1, 5));
        assertEquals(new Reply.Int(length + 4), client.command("STRLEN", "s"));
    }

    @Test
    void appendsCopyItNowAndThen() {
        set(40 << 20);
        int copies = 0;
        byte[] present = array();
        String more = "y".repeat(PART_BYTES);
        for (int i = 0; i < 640; i++) {
            client.command("APPEND", "s", more);
            copies += present == array() ? 0 : 1;
            present = array();
        }
        assertEquals(new Reply.Int(80 << 20), client.command("STRLEN", "s"));
        assertEquals(true, copies < 20, copies + " copies while it grew to its double");
    }

    /** Sends SET in pieces, as a socket delivers it. */
    private void set(int length) {
        byte[] value = new byte[length];
        Arrays.fill(value, (byte) 'x');
        byte[] command = RespEncoder.commandBytes(new byte[][] {"SET".getBytes(StandardCharsets.US_ASCII), KEY, value});
        RequestParser parser = new RequestParser(new CommandFeed.Limits(false));
        int from = 0;
        int end = 0;
        Found found = Found.MORE;
        while (found == Found.MORE) {
            end = Math.min(command.length, end + PART_BYTES);
            found = parser.parse(command, from, end, new Args());
            from = parser.next();
        }
        assertEquals(Found.COMMAND, found);
        server.dispatcher.dispatch(client.session(), parser.args(new Args()), command, 0, command.length);
        assertEquals(new Reply.Simple("OK"), client.next());
    }

    private Object entry() {
        Object entry = server.store.dataset.keyspace.database(0).peekRaw(KEY, 0, 1);
        assertNotNull(entry);
        return entry;
    }

    private byte[] array() {
        return Entries.stringArray(entry());
    }

    private String text(int from, int length) {
        return new String(array(), from, length, StandardCharsets.US_ASCII);
    }
}
