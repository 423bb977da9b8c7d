package dev.vedette.search.rows;

import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import java.util.function.Consumer;

/** Runs the blocking part of a command on its own thread, or on the event loop inside a transaction or a script. */
public interface QueryRunner {

    @FunctionalInterface
    interface Query {
        /** Computes the result, and returns the code that writes it on the event loop. Must not use the call. */
        Consumer<ReplyWriter> run(RowSource source);
    }

    /**
     * Resolves the index or alias, checks the client's permissions, runs the query and replies. A {@code SearchException}
     * becomes the reply.
     *
     * @param timeoutMillis 0 for none, or -1 for {@code search-timeout}
     */
    void run(ModuleCall call, String index, long timeoutMillis, Query query);
}
