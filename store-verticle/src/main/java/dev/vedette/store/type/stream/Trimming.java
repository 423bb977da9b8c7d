package dev.vedette.store.type.stream;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.syntax.Decimals;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of XADD and XTRIM: the trimming strategy and, for XADD, the new entry's ID and IDMP.
 *
 * <p>Approximate trimming ({@code ~}) removes only whole blocks, up to a limit, so its result depends on this node's
 * block layout. Replicas therefore receive an exact threshold ({@link #bound}) and ignore the limit. Trimming with DELREF or ACKED
 * examines each entry, and replicas receive its effect as XACK, XTRIM and XDEL ({@link #propagateEffect}).
 */
final class Trimming {

    private static final long BLOCKS_MAX = 100;
    private static final long ENTRIES_DEFAULT = 10_000;
    private static final long ENTRIES_MAX = 1_000_000;

    private static final byte[] XTRIM = EntryReplies.word("XTRIM");
    private static final byte[] MAXLEN = EntryReplies.word("MAXLEN");

    private final Call call;
    private boolean byLength;
    private boolean byId;
    private long lengthMax;
    private StreamId minId = StreamId.MIN;
    private boolean approximate;
    private boolean limited;
    private long limit;
    private int boundArg;
    private int end;
    private boolean keyNeeded;
    private IdArgs.@Nullable RequestedId wanted;
    private @Nullable ReferencePolicy policy;
    private int idempotencyArg;

    private @Nullable Acknowledgements acknowledged;
    /** The length after removing entries from the head, or -1 if none were removed there. */
    private long trimmedLength = -1;
    /** The removed entries that followed an entry which ACKED kept. */
    private List<StreamId> gaps = List.of();

    private Trimming(Call call) {
        this.call = call;
    }

    /** Parses the options of XADD or XTRIM. Replies with an error and returns null if they are invalid. */
    static @Nullable Trimming of(Call call, boolean xadd) {
        Trimming trimming = new Trimming(call);
        trimming.parse(xadd);
        return call.failed() ? null : trimming;
    }

    /** Returns the index of the first argument after the options, which is XADD's ID. */
    int end() {
        return end;
    }

    /** Returns the ID given to XADD, or null for {@code *}. */
    IdArgs.@Nullable RequestedId wanted() {
        return wanted;
    }

    /** Returns true if NOMKSTREAM was given. */
    boolean isKeyNeeded() {
        return keyNeeded;
    }

    /** Returns the index of IDMP or IDMPAUTO, or 0. */
    int idempotencyArg() {
        return idempotencyArg;
    }

    /** Returns true if the command has an option that Redis 7.0 lacks, and so cannot be propagated as it is. */
    boolean hasNewerOptions() {
        return policy != null || idempotencyArg != 0;
    }

    /** Returns true for approximate trimming ({@code ~}). */
    boolean isApproximate() {
        return approximate;
    }

    /** Returns the index of the MAXLEN or MINID threshold. A {@code ~}, if given, is the preceding argument. */
    int boundArg() {
        return boundArg;
    }

    /** Returns the exact MAXLEN or MINID threshold that reproduces the trimmed stream. */
    byte[] bound(StreamValue stream) {
        return byLength ? Decimals.bytes(stream.size()) : EntryReplies.word(stream.firstMarkedId());
    }

    /** Trims the stream if a strategy was given. Returns the number of entries removed. */
    long apply(StreamValue stream) {
        if (!byLength && !byId) {
            return 0;
        }
        if (policy == ReferencePolicy.DELREF || policy == ReferencePolicy.ACKED) {
            return applyPerEntry(stream);
        }
        long removed = byLength
                ? stream.trimToLength(lengthMax, approximate, limit)
                : stream.trimBefore(minId, approximate, limit);
        trimmedLength = removed > 0 ? stream.size() : -1;
        return removed;
    }

    private long applyPerEntry(StreamValue stream) {
        StreamValue.TrimSelection selected = stream.selectForTrim(
                lengthMax,
                byId ? minId : null,
                limit,
                id -> policy == ReferencePolicy.DELREF || !Acknowledgements.isAwaited(stream, id));
        long head = selected.head();
        if (policy == ReferencePolicy.DELREF) {
            acknowledged = new Acknowledgements();
            StreamCursor cursor = stream.cursor(StreamId.MIN, StreamId.MAX, false);
            for (long i = 0; i < head && cursor.next(); i++) {
                acknowledged.addAll(stream, cursor.id());
            }
        }
        if (head > 0) {
            trimmedLength = stream.size() - head;
            stream.trimToLength(trimmedLength, false, 0);
        }
        gaps = selected.gaps();
        for (StreamId id : gaps) {
            // Our replicas receive XDEL, which raises max-deleted-entry-id. A Redis master does not raise it.
            if (call.fromMaster()) {
                stream.discard(id);
            } else {
                stream.delete(id);
            }
        }
        return head + gaps.size();
    }

    /** Propagates the effect of {@link #apply} in commands that Redis 7.0 has. */
    void propagateEffect() {
        if (acknowledged != null) {
            acknowledged.propagate(call);
        }
        if (trimmedLength >= 0) {
            call.propagation().command(XTRIM, call.bytes(1), MAXLEN, EntryReplies.word(Long.toString(trimmedLength)));
        }
        EntryReplies.propagate(call, gaps, StreamDeletions.XDEL, call.bytes(1));
    }

    private void parse(boolean xadd) {
        Args args = call.args();
        int i = 2;
        boolean options = true;
        while (options && i < args.count() && !call.failed()) {
            boolean more = i + 1 < args.count();
            if (xadd && args.length(i) == 1 && args.array(i)[args.offset(i)] == '*') {
                options = false;
            } else if (more && args.is(i, "maxlen")) {
                i = bound(i, true);
            } else if (more && args.is(i, "minid")) {
                i = bound(i, false);
            } else if (more && args.is(i, "limit")) {
                limit = call.integerArg(i + 1);
                limited = true;
                if (!call.failed() && limit < 0) {
                    call.fail("ERR The LIMIT argument must be >= 0.");
                }
                i += 2;
            } else if (xadd && args.is(i, "nomkstream")) {
                keyNeeded = true;
                i++;
            } else if (policy == null && ReferencePolicy.of(args, i) != null) {
                policy = ReferencePolicy.of(args, i++);
            } else if (xadd && (more && args.is(i, "idmpauto") || i + 2 < args.count() && args.is(i, "idmp"))) {
                i = idempotency(i);
            } else if (xadd) {
                wanted = IdArgs.wanted(call, i);
                options = false;
            } else {
                call.fail(Errors.SYNTAX);
            }
        }
        end = i;
        if (!call.failed()) {
            check(xadd);
        }
    }

    /** Parses {@code IDMP producer iid} or {@code IDMPAUTO producer} and returns the index of the next argument. */
    private int idempotency(int option) {
        Args args = call.args();
        boolean manual = args.is(option, "idmp");
        if (idempotencyArg != 0) {
            call.fail("ERR syntax error, IDMP/IDMPAUTO specified multiple times");
        } else if (args.length(option + 1) == 0) {
            call.fail("ERR syntax error, " + (manual ? "IDMP" : "IDMPAUTO") + " requires a non-empty producer ID");
        } else if (manual && args.length(option + 2) == 0) {
            call.fail("ERR syntax error, IDMP requires a non-empty idempotent ID");
        }
        idempotencyArg = option;
        return option + (manual ? 3 : 2);
    }

    /** Parses {@code MAXLEN|MINID [=|~] threshold} and returns the index of the next argument. */
    private int bound(int option, boolean isLength) {
        if (byLength || byId) {
            call.fail("ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
            return option;
        }
        Args args = call.args();
        int arg = option + 1;
        if (arg + 1 < args.count() && args.length(arg) == 1) {
            byte sign = args.array(arg)[args.offset(arg)];
            approximate = sign == '~';
            arg += approximate || sign == '=' ? 1 : 0;
        }
        boundArg = arg;
        if (isLength) {
            lengthMax = call.integerArg(arg);
            byLength = true;
            if (!call.failed() && lengthMax < 0) {
                call.fail("ERR The MAXLEN argument must be >= 0.");
            }
        } else {
            StreamId id = IdArgs.exact(call, arg);
            byId = true;
            if (id != null) {
                minId = id;
            }
        }
        return arg + 1;
    }

    private void check(boolean xadd) {
        if (limit != 0 && !byLength && !byId) {
            call.fail("ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
        } else if (!xadd && !byLength && !byId) {
            call.fail("ERR syntax error, XTRIM must be called with a trimming strategy");
        } else if (call.fromMaster()) {
            limit = 0;
        } else if (idempotencyArg != 0 && wanted != null) {
            call.fail("ERR syntax error, IDMP/IDMPAUTO can be used only with auto-generated IDs");
        } else if (limited && !approximate) {
            call.fail("ERR syntax error, LIMIT cannot be used without the special ~ option");
        } else if (!limited && approximate) {
            long entries = BLOCKS_MAX * call.settings().streamNodeMaxEntries;
            limit = entries <= 0 ? ENTRIES_DEFAULT : Math.min(entries, ENTRIES_MAX);
        }
    }
}
