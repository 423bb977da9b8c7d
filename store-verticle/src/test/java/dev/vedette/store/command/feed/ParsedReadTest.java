package dev.vedette.store.command.feed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandTable;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.Command;
import dev.vedette.store.platform.thread.Mailbox;
import dev.vedette.testkit.Round;
import dev.vedette.wire.resp.RespEncoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ParsedReadTest {

    private static final List<String> NAMES = List.of("GET", "set", "Ping", "CLIENT");

    private final long seed = Round.seed();
    private final String replay = "seed " + seed;
    private final Random random = new Random(seed);
    private final CommandTable<Command> table = new MemoryServer().store.commands;

    @Test
    void keepsAllBytesAndFindsOnlyWhatTheConnectionsParserFinds() {
        Mailbox.Ends ends = Mailbox.open();
        ParsedRead.Encoder encoder = new ParsedRead.Encoder(table, false, 1);
        ParsedRead read = new ParsedRead(ends.reader());
        int commands = 0;
        for (int round = 0; round < 500; round++) {
            byte[] sent = damagedPipeline();
            ByteBuf bytes = Unpooled.wrappedBuffer(sent);
            while (bytes.isReadable()) {
                encoder.encode(bytes, 0, ends.writer());
            }
            ends.writer().publish(ends.writer().position());
            ByteArrayOutputStream received = new ByteArrayOutputStream();
            ends.reader().beginBatch();
            while (ends.reader().next()) {
                read.open();
                received.write(read.array(), read.from(), read.end() - read.from());
                commands += compare(read);
            }
            assertArrayEquals(sent, received.toByteArray(), replay);
        }
        assertTrue(commands > 1000, replay);
    }

    private byte[] damagedPipeline() {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int left = 1 + random.nextInt(random.nextInt(20) == 0 ? 6000 : 40); left > 0; left--) {
            String[] words = new String[1 + random.nextInt(5)];
            Arrays.setAll(words, i -> "*".repeat(random.nextInt(random.nextInt(5000) == 0 ? 40_000 : 12)));
            words[0] = NAMES.get(random.nextInt(NAMES.size()));
            all.writeBytes(RespEncoder.command(words).getBytes());
        }
        byte[] bytes = all.toByteArray();
        if (random.nextBoolean()) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }
        return random.nextBoolean() ? bytes : Arrays.copyOf(bytes, random.nextInt(bytes.length));
    }

    private int compare(ParsedRead read) {
        RequestParser parser = new RequestParser(new CommandFeed.Limits(false));
        Args found = new Args();
        Args expected = new Args();
        int count = 0;
        for (int at = read.from(); read.hasCommand(); at = parser.next()) {
            read.nextCommand(found);
            assertEquals(RequestParser.Found.COMMAND, parser.parse(read.array(), at, read.end(), expected), replay);
            assertTrue(parser.isCanonical(), replay);
            assertArrayEquals(expected.toArrays(), found.toArrays(), replay);
            assertEquals(parser.next(), read.commandEnd(), replay);
            assertEquals(Lookahead.keyHash(expected, false), read.keyHash(), replay);
            assertSame(table.find(expected), table.declared().get(read.commandNumber()), replay);
            count++;
        }
        return count;
    }
}
