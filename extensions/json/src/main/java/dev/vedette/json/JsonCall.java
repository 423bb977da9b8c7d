package dev.vedette.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.OpaqueValue;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The context of one JSON command: its arguments, its documents and its {@link Budget}. A handler computes the whole
 * result, then commits it, then replies. It may throw {@link Refusal} only before the commit and the reply.
 */
final class JsonCall {

    final ModuleCall call;
    final Args args;
    final ReplyWriter out;
    final Budget budget;

    private final List<Draft> drafts = new ArrayList<>(0);
    private boolean hasCopied;

    private JsonCall(ModuleCall call) {
        this.call = call;
        args = call.args();
        out = call.out();
        budget = new Budget(call.fromMaster(), call::hasRoomForValue, call::hasRoomFor);
    }

    static void run(ModuleCall call, Consumer<JsonCall> handler) {
        JsonCall json = new JsonCall(call);
        try {
            handler.accept(json);
        } catch (Refusal refusal) {
            call.fail(refusal.reply());
        } finally {
            json.drafts.forEach(Draft::close);
        }
    }

    void requireAtMost(int argumentCount) {
        if (args.count() > argumentCount) {
            throw new Refusal(Errors.arity(call.commandName()));
        }
    }

    /** Parses a path argument. Returns the legacy root if the command has fewer arguments. */
    Path path(int arg) {
        if (arg >= args.count()) {
            return Path.LEGACY_ROOT;
        }
        budget.checkPathLength(args.length(arg));
        String text = args.text(arg);
        // Invalid bytes are decoded as replacement characters, which must not become part of a member name.
        if (text.indexOf(0xfffd) >= 0 && !Arrays.equals(text.getBytes(UTF_8), args.bytes(arg))) {
            throw new Refusal("ERR JSON path is not valid UTF-8");
        }
        return Path.parse(text);
    }

    /** Like {@link #path}, for the last argument that the command takes. */
    Path lastPath(int arg) {
        requireAtMost(arg + 1);
        return path(arg);
    }

    /** Parses an argument that does not become part of a document. The keyspace frees it when the command ends. */
    Node operand(int arg) {
        return json(arg, new Draft(new JsonValue(), call::attach, budget)).node();
    }

    /** Parses an argument that may become part of the draft's document. */
    CanonicalWriter.Parsed json(int arg, Draft draft) {
        budget.allowFor(args.length(arg));
        return TextParser.parse(args.array(arg), args.offset(arg), args.length(arg), draft);
    }

    /** Parses an integer argument. Returns {@code absent} if the command has fewer arguments. */
    long integer(int arg, long absent) {
        if (arg >= args.count()) {
            return absent;
        }
        if (!args.isInteger(arg)) {
            throw new Refusal(Errors.NOT_AN_INTEGER);
        }
        return args.integer(arg);
    }

    /** Returns the document of a key argument for reading, or null if the key is missing. */
    @Nullable
    JsonValue read(int arg) {
        return document(call.lookup(arg));
    }

    /** Returns the draft of the first key. */
    Draft draft() {
        return drafts.isEmpty() ? openDraft(1) : drafts.getFirst();
    }

    /** Looks up a key argument for writing. Call once per key. */
    Draft openDraft(int arg) {
        JsonValue document = document(call.lookupForWrite(arg));
        drafts.add(new Draft(document == null ? new JsonValue() : document, call::attach, budget));
        return drafts.getLast();
    }

    private @Nullable JsonValue document(@Nullable Object entry) {
        if (entry == null) {
            return null;
        }
        if (call.valueOf(entry) instanceof JsonValue document) {
            budget.allowFor(document.size());
            return document;
        }
        if (call.valueOf(entry) instanceof OpaqueValue opaque
                && opaque.typeName().equals(JsonType.NAME)) {
            throw new Refusal(
                    "ERR the stored JSON document has an unsupported version or content; delete it and set it again");
        }
        throw new Refusal("Existing key has wrong Redis type");
    }

    static <T> T existing(@Nullable T document) {
        if (document == null) {
            throw new Refusal("ERR could not perform this operation on a key that doesn't exist");
        }
        return document;
    }

    List<Match> select(Path path, Node root) {
        // A path runs faster on an array. Its matches retain the array, so a command copies only one document.
        boolean copies = root instanceof Slice && !path.isRoot() && !hasCopied;
        hasCopied |= copies;
        return Query.select(path.segments(), copies ? root.flatten() : root, budget);
    }

    /** Stores a new version of a key's document and reports the change. An existing key keeps its TTL. */
    void commit(int arg, Draft draft, Node root) {
        boolean isNew = draft.document.isNew();
        draft.commit(root);
        if (isNew) {
            call.put(arg, draft.document);
        }
        call.modified(arg, NotifyClass.MODULE, call.commandName());
    }

    /** Propagates a JSON.SET of the first key instead of this command. */
    void propagateSet(byte[] path, Node value) {
        call.propagate(DocumentRewriter.SET, args.bytes(1), path, value.toArray());
    }

    /** Writes a value's text as a bulk string, or nil for null. */
    void replyText(@Nullable Node value) {
        if (value == null) {
            out.nil();
        } else {
            BulkSink.reply(out, value.textLength(), value::writeTo);
        }
    }

    /** Writes a number as an integer or a double. */
    void replyNumber(Node number) {
        if (Numbers.isInteger(number)) {
            out.integer(Numbers.toLong(number));
        } else {
            out.dbl(Numbers.toDouble(number));
        }
    }

    /** Writes an array with one reply per result, and nil for each null. */
    <T> void replyEach(List<@Nullable T> results, Consumer<T> reply) {
        out.array(results.size());
        for (T result : results) {
            if (result == null) {
                out.nil();
            } else {
                reply.accept(result);
            }
        }
    }
}
