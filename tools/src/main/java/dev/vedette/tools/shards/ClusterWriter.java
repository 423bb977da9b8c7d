package dev.vedette.tools.shards;

import dev.vedette.client.BlockingConnection;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Pipelines commands to the masters that own their keys. Any error reply is a failure. One thread. */
final class ClusterWriter implements AutoCloseable {

    private static final int BATCH_COMMANDS = 1000;
    private static final int BATCH_BYTES = 256 * 1024;
    private static final int SHOWN_KEY_BYTES = 100;

    private final List<Pipeline> pipelines = new ArrayList<>();
    private final Pipeline[] bySlot = new Pipeline[SlotSet.SLOTS];

    /** @param masters the owners of all slots */
    ClusterWriter(NodeConnections nodes, List<Member> masters) throws ToolException {
        for (Member master : masters) {
            Pipeline pipeline = new Pipeline(nodes.open(master.address()));
            pipelines.add(pipeline);
            master.slots().bits().stream().forEach(slot -> bySlot[slot] = pipeline);
        }
    }

    /** Throws if a master has keys. */
    static void requireEmpty(NodeConnections nodes, List<Member> masters) throws ToolException {
        for (Member master : masters) {
            if (nodes.number(master.address(), "DBSIZE") > 0) {
                throw ToolException.refused(
                        master + " has keys; flush the cluster, or use --merge to replace only keys of the same name");
            }
        }
    }

    void send(int slot, byte[]... command) throws ToolException {
        bySlot[slot].add(command);
    }

    void sendToAll(byte[]... command) throws ToolException {
        for (Pipeline pipeline : pipelines) {
            pipeline.add(command);
        }
    }

    /** Loads a function library on every master. */
    void loadLibrary(byte[] code) throws ToolException {
        sendToAll(ByteText.bytes("FUNCTION"), ByteText.bytes("LOAD"), ByteText.bytes("REPLACE"), code);
    }

    /** Returns once every command has been acknowledged. */
    void flush() throws ToolException {
        for (Pipeline pipeline : pipelines) {
            pipeline.send();
        }
        for (Pipeline pipeline : pipelines) {
            pipeline.receive();
        }
    }

    /** Returns the command's name and first argument, for messages. */
    static String describe(byte[][] command) {
        String name = ByteText.of(command[0]).toUpperCase(Locale.ROOT);
        return command.length < 2
                ? name
                : name + " " + Quoting.quote(Arrays.copyOf(command[1], Math.min(command[1].length, SHOWN_KEY_BYTES)));
    }

    @Override
    public void close() {
        pipelines.forEach(pipeline -> pipeline.connection.close());
    }

    /** One batch is filled while the previous one is in flight. */
    private static final class Pipeline {
        private final BlockingConnection connection;
        private long unsentBytes;
        private List<byte[][]> unsent = new ArrayList<>();
        private List<byte[][]> inFlight = List.of();

        Pipeline(BlockingConnection connection) {
            this.connection = connection;
        }

        void add(byte[][] command) throws ToolException {
            for (byte[] argument : command) {
                unsentBytes += argument.length;
            }
            unsent.add(command);
            if (unsent.size() >= BATCH_COMMANDS || unsentBytes >= BATCH_BYTES) {
                send();
            }
        }

        void send() throws ToolException {
            if (!unsent.isEmpty()) {
                receive();
                connection.sendBatch(unsent);
                inFlight = unsent;
                unsent = new ArrayList<>();
                unsentBytes = 0;
            }
        }

        void receive() throws ToolException {
            for (byte[][] command : inFlight) {
                try {
                    if (connection.reply() instanceof Reply.Error(String error)) {
                        throw ToolException.failed(
                                connection.address() + " refused " + describe(command) + ": " + error);
                    }
                } catch (IOException failure) {
                    throw ToolException.failed(connection.address() + ": " + failure.getMessage());
                }
            }
            inFlight = List.of();
        }
    }
}
