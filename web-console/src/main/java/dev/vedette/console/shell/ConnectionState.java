package dev.vedette.console.shell;

import dev.vedette.console.client.ReplyFields;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Tracks a connection's database and transaction from its commands and their replies. */
final class ConnectionState {
    private final List<List<String>> queued = new ArrayList<>();
    private long database;
    private boolean inTransaction;

    long database() {
        return database;
    }

    boolean inTransaction() {
        return inTransaction;
    }

    /** Returns the database that the next command will use, which differs from the current one after a queued SELECT. */
    long nextDatabase() {
        return queued.stream()
                .mapToLong(ConnectionState::selected)
                .filter(index -> index >= 0)
                .reduce(database, (before, after) -> after);
    }

    void update(List<String> command, Reply reply) {
        String name = command.getFirst().toUpperCase(Locale.ROOT);
        if (name.equals("EXEC")) {
            // Even a failed EXEC ends the transaction.
            for (int i = 0; i < Math.min(queued.size(), reply.elements().size()); i++) {
                select(queued.get(i), reply.elements().get(i));
            }
            endTransaction();
        } else if (inTransaction && reply instanceof Reply.Simple(String status) && status.equals("QUEUED")) {
            queued.add(selected(command) >= 0 ? command : List.of(name));
        } else if (!reply.isError()) {
            switch (name) {
                case "MULTI" -> inTransaction = true;
                case "DISCARD" -> endTransaction();
                case "RESET" -> {
                    endTransaction();
                    database = 0;
                }
                default -> select(command, reply);
            }
        }
    }

    JsonObject json() {
        return JsonObject.of("db", database, "transaction", inTransaction, "queued", queued.size());
    }

    private void select(List<String> command, Reply reply) {
        if (!reply.isError() && selected(command) >= 0) {
            database = selected(command);
        }
    }

    /** Returns the argument of a SELECT, or -1 for any other command. */
    private static long selected(List<String> command) {
        return command.size() == 2 && command.getFirst().equalsIgnoreCase("SELECT")
                ? ReplyFields.number(command.get(1))
                : -1;
    }

    private void endTransaction() {
        inTransaction = false;
        queued.clear();
    }
}
