package dev.vedette.array;

import dev.vedette.commands.Errors;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Glob;
import dev.vedette.syntax.Substring;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** One ARGREP command. */
final class Grep {

    private static final List<String> KINDS = List.of("exact", "match", "glob", "re");
    private static final int PREDICATES_MAX = 250;

    private final ModuleCall call;
    /** The positions of the predicates' keywords. */
    private final List<Integer> predicates = new ArrayList<>();

    private long limit = Long.MAX_VALUE;
    private boolean needsAll;
    private boolean withValues;
    private boolean ignoresCase;

    private Grep(ModuleCall call) {
        this.call = call;
    }

    static void run(ModuleCall call) {
        new Grep(call).search();
    }

    private void search() {
        long start = bound(2);
        long end = bound(3);
        for (int arg = 4; arg < call.argc() && !call.failed(); ) {
            arg += readOption(arg);
        }
        if (predicates.isEmpty()) {
            ArrayCalls.failOnce(call, Errors.SYNTAX);
        }
        List<Predicate<String>> tests = new ArrayList<>();
        try {
            for (int i = 0; i < predicates.size() && !call.failed(); i++) {
                tests.add(compile(predicates.get(i)));
            }
        } catch (IllegalArgumentException invalid) {
            call.fail("ERR " + invalid.getMessage());
        }
        ArrayValue array = ArrayCalls.read(call);
        if (!call.failed()) {
            long last = array.size() == 0 ? 0 : array.length() - 1;
            Cursor cursor = array.between(
                    call.args().is(2, "+") ? last : start, call.args().is(3, "+") ? last : end);
            ReadHandlers.list(
                    call.out(), cursor, element -> matches(tests, ByteText.of(element.bytes())), limit, withValues);
        }
    }

    private long bound(int arg) {
        return call.args().is(arg, "-") || call.args().is(arg, "+") ? 0 : ArrayCalls.index(call, arg);
    }

    /** Returns the number of arguments that the option takes up. */
    private int readOption(int arg) {
        String word = ByteText.lower(call.args().latin(arg));
        boolean hasValue = arg + 1 < call.argc();
        if (hasValue && word.equals("limit")) {
            limit = ArrayCalls.limit(call, arg + 1);
            return 2;
        } else if (hasValue && KINDS.contains(word)) {
            predicates.add(arg);
            if (predicates.size() > PREDICATES_MAX) {
                call.fail("ERR too many predicates, maximum is " + PREDICATES_MAX);
            }
            return 2;
        }
        switch (word) {
            case "withvalues" -> withValues = true;
            case "nocase" -> ignoresCase = true;
            case "and", "or" -> needsAll = word.equals("and");
            default -> call.fail(Errors.SYNTAX);
        }
        return 1;
    }

    private Predicate<String> compile(int arg) {
        String pattern = call.args().latin(arg + 1);
        String folded = fold(pattern);
        return switch (ByteText.lower(call.args().latin(arg))) {
            case "exact" ->
                text -> text.length() == folded.length() && fold(text).equals(folded);
            case "match" -> text -> Substring.contains(fold(text), folded);
            case "glob" -> text -> Glob.matches(pattern, text, ignoresCase);
            default -> PosixRegex.compile(pattern, ignoresCase);
        };
    }

    private String fold(String text) {
        return ignoresCase ? ByteText.lower(text) : text;
    }

    private boolean matches(List<Predicate<String>> tests, String text) {
        for (Predicate<String> test : tests) {
            if (test.test(text) != needsAll) {
                return !needsAll;
            }
        }
        return needsAll;
    }
}
