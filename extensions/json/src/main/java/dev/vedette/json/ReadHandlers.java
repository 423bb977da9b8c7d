package dev.vedette.json;

import dev.vedette.store.extension.ReplyWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The commands that describe values. With a legacy path they describe the first match. */
final class ReadHandlers {

    private ReadHandlers() {}

    private static String typeName(Node value) {
        return Numbers.isAnyInteger(value) ? "integer" : word(value.kind());
    }

    private static String word(Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    static Refusal wrongKind(String expected, Node found) {
        return new Refusal(
                "WRONGTYPE wrong type of path value - expected " + expected + " but found " + typeName(found));
    }

    static void type(JsonCall json) {
        Path path = json.lastPath(2);
        JsonValue document = json.read(1);
        List<Match> matches = document == null ? List.of() : json.select(path, document.root());
        if (json.out.protocol() == 3) {
            json.out.array(1);
        }
        if (document == null || (path.legacy() && matches.isEmpty())) {
            json.out.nil();
        } else {
            header(json, path, matches).forEach(match -> json.out.bulk(typeName(match.node)));
        }
    }

    /** Starts the array that a JSONPath replies with. Returns the matches to reply for. */
    private static List<Match> header(JsonCall json, Path path, List<Match> matches) {
        List<Match> replied = replied(path, matches);
        if (!path.legacy()) {
            json.out.array(matches.size());
        }
        return replied;
    }

    private static List<Match> replied(Path path, List<Match> matches) {
        if (path.legacy() && matches.isEmpty()) {
            throw path.missing("");
        }
        return path.legacy() ? matches.subList(0, 1) : matches;
    }

    static void stringLength(JsonCall json) {
        length(json, Kind.STRING, Strings::contentBytes);
    }

    static void arrayLength(JsonCall json) {
        length(json, Kind.ARRAY, Containers::size);
    }

    static void objectLength(JsonCall json) {
        length(json, Kind.OBJECT, Containers::size);
    }

    private static void length(JsonCall json, Kind kind, ToLongFunction<Node> length) {
        Path path = json.lastPath(2);
        List<Match> matches = matchesOrNil(json, path, kind);
        if (matches != null) {
            replyIntegers(json, path, matches, kind, length);
        }
    }

    /** Returns the matches, or replies nil and returns null in the cases where a legacy path tolerates their absence. */
    private static @Nullable List<Match> matchesOrNil(JsonCall json, Path path, Kind kind) {
        JsonValue document = json.read(1);
        if (document != null || !path.legacy()) {
            List<Match> matches = json.select(path, JsonCall.existing(document).root());
            if (!path.legacy() || !matches.isEmpty() || kind != Kind.OBJECT) {
                return matches;
            }
        }
        json.out.nil();
        return null;
    }

    /** Replies with a number for each match of the kind. Any other match is nil, or an error for a legacy path. */
    static void replyIntegers(JsonCall json, Path path, List<Match> matches, Kind kind, ToLongFunction<Node> function) {
        List<@Nullable Long> results = new ArrayList<>();
        for (Match match : ofKind(path, matches, kind)) {
            json.budget.spendAccess(match.node);
            results.add(match.node.kind() == kind ? Long.valueOf(function.applyAsLong(match.node)) : null);
        }
        if (path.legacy()) {
            json.out.integer(Objects.requireNonNull(results.getFirst()));
        } else {
            json.replyEach(results, json.out::integer);
        }
    }

    private static List<Match> ofKind(Path path, List<Match> matches, Kind kind) {
        List<Match> replied = replied(path, matches);
        if (path.legacy() && replied.getFirst().node.kind() != kind) {
            throw wrongKind(word(kind), replied.getFirst().node);
        }
        return replied;
    }

    static void objectKeys(JsonCall json) {
        Path path = json.lastPath(2);
        List<Match> matches = matchesOrNil(json, path, Kind.OBJECT);
        if (matches == null) {
            return;
        }
        long bytes = 0;
        for (Match match : ofKind(path, matches, Kind.OBJECT)) {
            if (match.node.kind() == Kind.OBJECT) {
                for (Cursor member = Cursor.of(match.node); member.next(); ) {
                    json.budget.spendBytes(member.scannedBytes());
                    bytes += member.name().length();
                }
                json.budget.checkReply(bytes);
            }
        }
        for (Match match : header(json, path, matches)) {
            if (match.node.kind() != Kind.OBJECT) {
                json.out.nil();
                continue;
            }
            json.out.array(Containers.size(match.node));
            for (Cursor member = Cursor.of(match.node); member.next(); ) {
                json.out.bulk(Strings.unquote(member.name()));
            }
        }
    }

    static void resp(JsonCall json) {
        Path path = json.lastPath(2);
        JsonValue document = json.read(1);
        if (document == null) {
            json.out.nil();
            return;
        }
        List<Match> matches = json.select(path, document.root());
        long bytes = replied(path, matches).stream()
                .mapToLong(match -> match.node.textLength())
                .sum();
        json.budget.checkReply(bytes);
        // Converting costs far more per byte than copying text.
        json.budget.spend(bytes / 2);
        header(json, path, matches).forEach(match -> resp(json, match.node));
    }

    private static void resp(JsonCall json, Node value) {
        ReplyWriter out = json.out;
        switch (value.kind()) {
            case NULL -> out.nil();
            case BOOLEAN -> out.simple(value.flatten().toString());
            case NUMBER -> json.replyNumber(value);
            case STRING -> BulkSink.reply(out, Strings.contentBytes(value), sink -> Strings.writeContent(value, sink));
            case ARRAY, OBJECT -> {
                boolean object = value.kind() == Kind.OBJECT;
                out.array(1 + (object ? 2L : 1L) * Containers.size(value));
                out.simple(object ? "{" : "[");
                for (Cursor entry = Cursor.of(value); entry.next(); ) {
                    if (object) {
                        out.bulk(Strings.unquote(entry.name()));
                    }
                    resp(json, entry.value());
                }
            }
        }
    }

    static void memory(JsonCall json) {
        Path path = json.lastPath(3);
        JsonValue document = json.read(2);
        if (document == null && path.legacy()) {
            json.out.integer(0);
            return;
        }
        List<Match> matches = document == null ? List.of() : json.select(path, document.root());
        header(json, path, matches).forEach(match -> json.out.integer(match.node.memoryBytes()));
    }
}
