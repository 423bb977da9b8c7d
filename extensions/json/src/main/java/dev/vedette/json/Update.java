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
        /** Modifies the current value of a match. */
        Outcome<T> apply(Node value, Match match);
    }

    private final JsonCall json;
    private final Path path;
    final List<Match> matches;
    /** One result per match; null for a match of another kind. */
    final List<@Nullable T> results = new ArrayList<>();

    /** Applies the operation to the document at argument 1, and commits the change. */
    @SuppressWarnings("ReferenceEquality")
    Update(JsonCall json, Path path, Kind kind, Operation<T> operation) {
        this.json = json;
        this.path = path;
        Node root = JsonCall.existing(json.draft().root());
        matches = json.select(path, root);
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
                    Outcome<T> outcome = operation.apply(value, matches.get(number));
                    results.set(number, outcome.result());
                    return outcome.value();
                },
                json.draft());
        if (updated != root) {
            json.commit(1, json.draft(), updated);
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
