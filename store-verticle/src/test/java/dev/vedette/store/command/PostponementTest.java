package dev.vedette.store.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.client.Pauses.Purpose;
import dev.vedette.store.state.extension.ProbeExtension;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.wire.resp.Reply;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PostponementTest {

    /**
     * One column per {@link Postponement}, with its letter where the last command waits: pRomotion, Slot handover, Full pause, Write
     * pause, Pop pause, froZen stream, key Transfer, extension Backlog. The conditions that concern keys hold for {@code k}.
     */
    private static final String EXPECTED = """
            ..F..... client PING
            ..F..... client HELLO
            ........ client CONTROL MAP
            R.F..... client TIME
            RSF..Z.. client GET k
            R.FW.Z.. client PUBLISH channel text
            RSFW.ZT. client PFCOUNT k
            RSFWPZTB client BLPOP k 0
            R.FWPZ.. client BZMPOP 0 1 other MIN
            RSFW.ZTB client BLMOVE k other LEFT LEFT 0
            RSFW.ZTB client SET k v
            R.FW.Z.. client SET other v
            RSFW.Z.. client SELECT 1; SET k v
            RSFW.Z.B client SELECT 1; MOVE k 0
            RSFW.Z.B client SELECT 1; COPY other k DB 0
            R.F..... client MULTI
            RSFW.Z.. client MULTI; SET k v
            R.F..... client MULTI; SET k v; DISCARD
            R.F..... client MULTI; PING; EXEC
            R.F..Z.. client MULTI; GET other; EXEC
            RSFW.ZTB client MULTI; SET k v; EXEC
            RSFW.ZT. client MULTI; GET k; SET other v; EXEC
            R.FW.ZT. client MULTI; BLPOP list 0; EXEC
            RSFW.ZTB client EVAL return 1 k
            R.FW.Z.. client EVAL return 1 other
            RSF..Z.. client EVAL_RO return 1 k
            RSF..Z.. client EVAL NO-WRITES 1 k
            RSFW.ZTB client MULTI; EVAL return 1 k; EXEC
            R.F..... client SCRIPT LOAD return
            R.F..... client MULTI; SCRIPT LOAD return; EXEC
            R.F..Z.. client FUNCTION LIST
            ..F..... voter TIME
            ..FW.Z.. master SET k v
            ..FW.Z.B import SET k v
            ........ replica TIME
            R.FW.ZT. client FLUSHALL
            """;

    private final MemoryServer server = new MemoryServer();
    private final ClientState clients = server.store.clients;

    @AfterEach
    void release() {
        server.release();
    }

    @ParameterizedTest
    @EnumSource
    void aConditionPostponesExactlyItsCommands(Postponement condition) {
        List<String> rows = EXPECTED.lines().toList();
        List<MemoryClient> senders = rows.stream().map(this::prepare).toList();
        begin(condition);
        for (int i = 0; i < rows.size(); i++) {
            String row = rows.get(i);
            MemoryClient sender = senders.get(i);
            send(sender, commands(row).getLast());
            assertEquals(
                    row.charAt(condition.ordinal()) != '.', sender.session().isPostponed(), row);
            sender.close();
        }
    }

    /** Returns a client that has sent all of the row's commands but the last. */
    private MemoryClient prepare(String row) {
        MemoryClient client = server.client();
        client.session().options.set(Flag.VOTER, row.contains(" voter "));
        client.session().options.set(Flag.SLOT_IMPORT, row.contains(" import "));
        if (row.contains(" master ") || row.contains(" import ")) {
            client.session().becomeMaster();
        } else if (row.contains(" replica ")) {
            client.session().becomeReplica();
        }
        List<String> commands = commands(row);
        commands.subList(0, commands.size() - 1).forEach(command -> send(client, command));
        return client;
    }

    private static List<String> commands(String row) {
        return List.of(row.split(" ", 3)[2].split("; "));
    }

    private static void send(MemoryClient client, String command) {
        Reply reply = client.command(Arrays.stream(command.split(" "))
                .map(word -> word.replace("NO-WRITES", "#!lua flags=no-writes\nreturn"))
                .toArray(String[]::new));
        assertFalse(reply instanceof Reply.Error, command + ": " + reply);
    }

    private void begin(Postponement condition) {
        switch (condition) {
            case PROMOTION -> clients.pauses.setPromoting(true);
            case SLOT_HANDOVER -> {
                server.dispatcher.setRouting(new OneSlot());
                clients.heldSlots.set(BitSet.valueOf(new long[] {1}), new BitSet());
            }
            case FULL_PAUSE -> send(server.client(), "CLIENT PAUSE 1000 ALL");
            case WRITE_PAUSE -> send(server.client(), "CLIENT PAUSE 1000 WRITE");
            case POP_PAUSE -> clients.pauses.pausePops(Purpose.FAILOVER, true);
            case FROZEN_STREAM -> {
                clients.commits.enable();
                clients.pauses.begin(Purpose.FAILOVER, Long.MAX_VALUE, false);
            }
            case KEY_TRANSFER -> clients.migrations.begin(0, List.of(new byte[] {'k'}));
            case EXTENSION_BACKLOG -> {
                new ProbeExtension(server).backedUp = true;
                send(server.client(), "PROBE.WATCH k");
            }
        }
    }
}
