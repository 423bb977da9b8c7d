package dev.vedette.search.suggest;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.suggest.Completion.Ranked;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.wire.resp.Reply;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** FT.SUGADD, FT.SUGDEL, FT.SUGGET and FT.SUGLEN. */
public final class SuggestionHandlers {

    private static final int PAYLOAD_BYTES_MAX = 1 << 20;
    private static final int PREFIX_BYTES_MAX = 200;
    private static final int HEAP_BYTES_PER_RESULT = 256;

    private enum Option {
        FUZZY,
        TRIM,
        WITHSCORES,
        WITHPAYLOADS
    }

    private SuggestionHandlers() {}

    /** Throws {@link SearchException} before it changes the key or writes a reply. */
    public static void run(ModuleCall call) {
        String name = call.commandName();
        boolean writes = name.equals("ft.sugadd") || name.equals("ft.sugdel");
        Dictionary stored = writes ? call.write(1, Dictionary.class) : call.read(1, Dictionary.class);
        if (call.failed()) {
            return;
        }
        Dictionary dictionary = Objects.requireNonNullElseGet(stored, Dictionary::new);
        switch (name) {
            case "ft.sugadd" -> add(call, dictionary, stored == null);
            case "ft.sugdel" -> delete(call, dictionary);
            case "ft.sugget" -> get(call, dictionary);
            default -> call.out().integer(dictionary.size());
        }
    }

    private static void add(ModuleCall call, Dictionary dictionary, boolean isNew) {
        ArgumentReader in = new ArgumentReader(call.args(), 4);
        boolean incrementsFirst = in.accept("INCR");
        byte[] payload = in.accept("PAYLOAD") ? in.bytes("PAYLOAD") : new byte[0];
        boolean increments = in.accept("INCR") || incrementsFirst;
        if (in.hasNext()) {
            throw new SearchException("Unknown argument " + in.quoteNext());
        }
        if (payload.length > PAYLOAD_BYTES_MAX && !call.fromMaster()) {
            throw new SearchException("ERR PAYLOAD exceeds the limit of " + PAYLOAD_BYTES_MAX + " bytes");
        }
        float score = (float) call.doubleArg(3, "ERR invalid score");
        if (call.failed()) {
            return;
        }
        byte[] text = call.args().bytes(2);
        // Redis ignores a score of 0, so its replicas and masters would differ from this server otherwise.
        if (score != 0) {
            dictionary.compute(text, old -> {
                float total = old != null && increments ? old.score() + score : score;
                return Suggestion.of(text, total, old != null && payload.length == 0 ? old.payload() : payload);
            });
        }
        if (isNew) {
            call.put(1, dictionary);
        }
        call.modified(1, NotifyClass.MODULE, "ft.sugadd");
        call.out().integer(dictionary.size());
    }

    private static void delete(ModuleCall call, Dictionary dictionary) {
        long before = dictionary.size();
        dictionary.compute(call.args().bytes(2), _ -> null);
        call.out().integer(before - dictionary.size());
        if (dictionary.size() == 0 ? call.remove(1) : dictionary.size() < before) {
            call.modified(1, NotifyClass.MODULE, "ft.sugdel");
        }
    }

    private static void get(ModuleCall call, Dictionary dictionary) {
        if (call.args().length(2) > PREFIX_BYTES_MAX) {
            throw new SearchException("Invalid query length: the limit is " + PREFIX_BYTES_MAX + " bytes");
        }
        Set<Option> options = EnumSet.noneOf(Option.class);
        int count = 5;
        for (ArgumentReader in = new ArgumentReader(call.args(), 3); in.hasNext(); ) {
            Option option = in.acceptAny(List.of(Option.values()));
            if (option != null) {
                options.add(option);
            } else if (in.accept("MAX")) {
                count = in.atLeast("MAX", 1);
            } else if (!in.accept("OPTIMIZE")) {
                throw new SearchException("Unrecognized argument: " + in.quoteNext());
            }
        }
        if (!call.hasRoomFor(Math.min(count, dictionary.size()) * HEAP_BYTES_PER_RESULT)) {
            throw new SearchException(Errors.OOM);
        }
        byte[] prefix = call.args().bytes(2);
        Completion completion = new Completion(Suggestion.fold(prefix), prefix.length, options.contains(Option.FUZZY));
        write(completion.best(dictionary, count), options, call.out());
    }

    private static void write(List<Ranked<Suggestion>> best, Set<Option> options, ReplyWriter out) {
        boolean trims = options.contains(Option.TRIM);
        boolean withScores = options.contains(Option.WITHSCORES);
        boolean withPayloads = options.contains(Option.WITHPAYLOADS);
        List<Ranked<Suggestion>> results = best.stream()
                .takeWhile(result -> !trims || result.score() >= best.getFirst().score() / 10)
                .toList();
        out.array(results.size() * (1L + (withScores ? 1 : 0) + (withPayloads ? 1 : 0)));
        for (Ranked<Suggestion> result : results) {
            out.bulk(result.item().text());
            if (withScores) {
                out.dbl(result.score());
            }
            if (withPayloads) {
                byte[] payload = result.item().payload();
                out.write(payload.length == 0 ? new Reply.Null(false) : new Reply.Bulk(payload));
            }
        }
    }
}
