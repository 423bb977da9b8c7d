package dev.vedette.search;

import dev.vedette.search.index.Catalog;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.wire.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An in-memory server with one client, whose calls wait for deferred replies. */
public final class SearchServer implements AutoCloseable {

    public final MemoryServer server;
    public final MemoryClient client;

    public SearchServer(String... configuration) {
        server = new MemoryServer(configuration);
        client = server.client();
    }

    /** Sends byte arrays as they are, and other arguments as UTF-8 text. */
    public Reply call(Object... words) {
        Reply reply = client.command(Arrays.stream(words)
                .map(word ->
                        word instanceof byte[] bytes ? bytes : word.toString().getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new));
        return reply == null ? client.awaitNext() : reply;
    }

    /** Sends a command whose arguments are separated by spaces, and returns the {@link #text} of its reply. */
    public String run(String command) {
        return text(call((Object[]) command.split(" ", -1)));
    }

    /** Returns one field of FT.INFO. */
    public String info(String index, String field) {
        List<Reply> pairs = call("FT.INFO", index).elements();
        return text(pairs.get(pairs.indexOf(Reply.Bulk.of(field)) + 1));
    }

    public Catalog catalog() {
        return (Catalog) server.store.dataset.extensions.state(Catalog.EXTENSION);
    }

    /** Returns a reply's scalars, separated by spaces. */
    public static String text(@Nullable Reply reply) {
        if (reply == null || reply instanceof Reply.Null) {
            return "null";
        }
        String scalar = reply.text();
        return scalar != null
                ? scalar
                : reply.elements().stream().map(SearchServer::text).collect(Collectors.joining(" "));
    }

    @Override
    public void close() {
        server.release();
    }
}
