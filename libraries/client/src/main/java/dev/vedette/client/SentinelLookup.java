package dev.vedette.client;

import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.List;

/** Finds a master through a sentinel. */
public final class SentinelLookup {

    private SentinelLookup() {}

    /**
     * Connects to the master that the sentinel reports, and checks its role. The exception's message starts with the
     * address of the node that caused it.
     */
    public static BlockingConnection openMaster(
            Client client, BlockingConnection sentinel, String name, Login login, long timeoutMillis)
            throws IOException {
        BlockingConnection master =
                BlockingConnection.open(client, masterAddress(sentinel, name), login, timeoutMillis);
        // A sentinel's view can be outdated. An ACL user without ROLE gets an error here, which is ignored.
        List<Reply> role = call(master, "ROLE").elements();
        if (!role.isEmpty() && !"master".equals(role.getFirst().text())) {
            master.close();
            throw new IOException(sentinel.address() + ": it reports " + master.address() + ", which is not a master");
        }
        return master;
    }

    private static Endpoint masterAddress(BlockingConnection sentinel, String name) throws IOException {
        Reply reply = call(sentinel, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", name);
        List<String> address = reply.elements().stream()
                .map(part -> String.valueOf(part.text()))
                .toList();
        if (address.size() != 2 || !address.get(1).matches("\\d{1,5}")) {
            throw new IOException(sentinel.address() + ": "
                    + (reply.isError() ? reply.text() : "no master of that name is monitored"));
        }
        return Endpoint.of(address.get(0), Integer.parseInt(address.get(1)));
    }

    private static Reply call(BlockingConnection connection, String... command) throws IOException {
        try {
            return connection.call(command);
        } catch (IOException failure) {
            throw new IOException(connection.address() + ": " + failure.getMessage(), failure);
        }
    }
}
