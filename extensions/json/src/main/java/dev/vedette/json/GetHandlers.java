package dev.vedette.json;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The commands that return JSON text. */
final class GetHandlers {

    private final JsonCall json;
    private long matchCount;

    private GetHandlers(JsonCall json) {
        this.json = json;
    }

    static void get(JsonCall json) {
        Args args = json.args;
        Printer printer = new Printer(json.budget);
        Map<String, Path> paths = new LinkedHashMap<>();
        int pathCount = 0;
        int arg = 2;
        while (arg < args.count()) {
            if (args.is(arg, "indent")) {
                printer.indent = option(args, ++arg);
            } else if (args.is(arg, "newline")) {
                printer.newline = option(args, ++arg);
            } else if (args.is(arg, "space")) {
                printer.space = option(args, ++arg);
            } else if (!args.is(arg, "noescape")) { // Older clients send this option, which has no effect.
                paths.put(args.text(arg), json.path(arg));
                pathCount++;
            }
            arg++;
        }
        JsonValue document = json.read(1);
        if (document == null) {
            json.out.nil();
            return;
        }
        GetHandlers selections = new GetHandlers(json);
        Path first =
                paths.isEmpty() ? Path.LEGACY_ROOT : paths.values().iterator().next();
        Consumer<Printer> content = pathCount > 1
                ? selections.byPath(document.root(), paths)
                : selections.required(document.root(), first, first.legacy());
        printer.reply(json.out, printer.measure(content), content);
    }

    private static byte[] option(Args args, int arg) {
        if (arg == args.count()) {
            throw new Refusal(Errors.arity("json.get"));
        }
        return args.bytes(arg);
    }

    static void getMany(JsonCall json) {
        int keys = json.args.count() - 2;
        Path path = json.path(keys + 1);
        Printer printer = new Printer(json.budget);
        GetHandlers selections = new GetHandlers(json);
        List<Runnable> replies = new ArrayList<>(keys);
        for (int arg = 1; arg <= keys; arg++) {
            replies.add(selections.prepareReply(arg, path, printer));
        }
        json.out.array(keys);
        replies.forEach(Runnable::run);
    }

    private Runnable prepareReply(int arg, Path path, Printer printer) {
        if (!(json.call.valueOf(json.call.lookup(arg)) instanceof JsonValue document)) {
            return json.out::nil;
        }
        json.budget.allowFor(document.size());
        Consumer<Printer> content = select(document.root(), path, path.legacy());
        if (content == null) {
            return json.out::nil;
        }
        long length = printer.measure(content);
        return () -> printer.reply(json.out, length, content);
    }

    /** Returns content that prints an object with one member per path. */
    private Consumer<Printer> byPath(Node root, Map<String, Path> paths) {
        boolean legacy = paths.values().stream().allMatch(Path::legacy);
        Map<String, Consumer<Printer>> members = new LinkedHashMap<>();
        paths.forEach((name, path) -> members.put(name, required(root, path, legacy)));
        return printer -> {
            printer.open(true);
            members.forEach((name, content) -> {
                printer.entry(Strings.quote(name));
                content.accept(printer);
            });
            printer.close(true);
        };
    }

    private Consumer<Printer> required(Node root, Path path, boolean legacy) {
        Consumer<Printer> content = select(root, path, legacy);
        if (content == null) {
            throw path.missing("");
        }
        return content;
    }

    /** Returns content that prints all matches as an array. For a legacy path it prints the first one, or is null without a match. */
    private @Nullable Consumer<Printer> select(Node root, Path path, boolean legacy) {
        if (legacy && path.isRoot()) {
            return printer -> printer.value(root);
        }
        List<Match> matches = json.select(path, root);
        if (legacy) {
            Node first = matches.isEmpty() ? null : matches.getFirst().node;
            return first == null ? null : printer -> printer.value(first);
        }
        matchCount += matches.size();
        // The matches of many keys or paths may not fit on the heap together, so further ones are selected again.
        return matchCount <= Budget.MATCHES_MAX
                ? printer -> printer.array(matches)
                : printer -> printer.array(Query.select(path.segments(), root, Budget.forReplay()));
    }
}
