package dev.vedette.json;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The shared flow of the commands that modify each match of one kind and reply with a result per match.
 *
 * @param <T> the type of a result
 */
final class Update<T> {

    /** The new value of one match, and the result for the reply. */
    record Outcome<T>(Node value, T result) {}

    interface Operation<T> {
        /** Modifies a value that has {@code depth} containers around it. */
        Outcome<T> apply(Node value, int depth);
    }

    private final JsonCall json;
    private final Path path;
    /** One result per match; null for a match of another kind. */
    final List<@Nullable T> results = new ArrayList<>();

    /** Applies the operation to the document at argument 1, and commits the change. */
    Update(JsonCall json, Path path, Kind kind, Operation<T> operation) {
        this.json = json;
        this.path = path;
        JsonValue document = JsonCall.existing(json.write(1));
        Node root = document.root();
        List<Match> matches = json.select(path, root);
        if (path.legacy() && matches.stream().noneMatch(match -> match.node.kind() == kind)) {
            throw path.missing(
                    switch (kind) {
                        case NUMBER -> " or does not contains a number";
                        case BOOLEAN -> " or not a bool";
                        case STRING -> " or not a string";
                        default -> " or not an array";
                    });
        }
        results.addAll(Collections.nCopies(matches.size(), null));
        Node updated = Edit.each(
                root,
                matches,
                (number, value) -> {
                    if (value.kind() != kind) {
                        return value;
                    }
                    Outcome<T> outcome = operation.apply(value, matches.get(number).depth);
                    results.set(number, outcome.result());
                    return outcome.value();
                },
                json.budget);
        if (updated != root) {
            json.commit(1, document, updated);
        }
    }

    /** Replies with all results for a JSONPath, and with the last one for a legacy path. */
    void reply(Consumer<T> reply) {
        if (!path.legacy()) {
            json.replyEach(results, reply);
            return;
        }
        for (T result : results.reversed()) {
            if (result != null) {
                reply.accept(result);
                return;
            }
        }
    }
}
