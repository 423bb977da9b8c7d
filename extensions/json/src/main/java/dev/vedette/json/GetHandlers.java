package dev.vedette.json;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The commands that return JSON text. */
final class GetHandlers {

    private GetHandlers() {}

    static void get(JsonCall json) {
        Args args = json.args;
        Printer printer = new Printer(json.budget);
        Map<String, Path> paths = new LinkedHashMap<>();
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
            }
            arg++;
        }
        JsonValue document = json.read(1);
        if (document == null) {
            json.out.nil();
            return;
        }
        Node root = document.root();
        boolean legacy = true;
        for (Path path : paths.values()) {
            legacy &= path.legacy();
        }
        if (paths.size() > 1) {
            printer.open(true);
            for (Map.Entry<String, Path> path : paths.entrySet()) {
                printer.entry(Strings.quote(path.getKey()));
                printOrRefuse(json, printer, root, path.getValue(), legacy);
            }
            printer.close(true);
        } else {
            printOrRefuse(
                    json,
                    printer,
                    root,
                    paths.isEmpty()
                            ? Path.LEGACY_ROOT
                            : paths.values().iterator().next(),
                    legacy);
        }
        printer.reply(json.out, 0, printer.length());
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
        int[] offsets = new int[keys + 1];
        for (int arg = 1; arg <= keys; arg++) {
            if (json.call.valueOf(json.call.lookup(arg)) instanceof JsonValue document) {
                json.budget.allowFor(document.size());
                print(printer, json.select(path, document.root()), path.legacy());
            }
            offsets[arg] = printer.length();
        }
        json.out.array(keys);
        for (int i = 0; i < keys; i++) {
            if (offsets[i] == offsets[i + 1]) {
                json.out.nil();
            } else {
                printer.reply(json.out, offsets[i], offsets[i + 1]);
            }
        }
    }

    private static void printOrRefuse(JsonCall json, Printer printer, Node root, Path path, boolean legacy) {
        List<Match> matches = json.select(path, root);
        if (legacy && matches.isEmpty()) {
            throw path.missing("");
        }
        print(printer, matches, legacy);
    }

    /** Prints all matches as an array, or only the first one, if any, for a legacy path. */
    private static void print(Printer printer, List<Match> matches, boolean legacy) {
        if (!legacy) {
            printer.array(matches);
        } else if (!matches.isEmpty()) {
            printer.value(matches.getFirst().node);
        }
    }
}
