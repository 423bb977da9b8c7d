package dev.vedette.tools.connection;

import static dev.vedette.tools.connection.ServerReader.field;
import static dev.vedette.tools.connection.ServerReader.number;
import static dev.vedette.tools.connection.ServerReader.text;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads one large value with many small commands, because DUMP would block its server or exceed its {@link ReadBudget}. Clients
 * may add to a value faster than this reads it, so each loop has a bound that is read first.
 */
public final class PagedValue {

    /** Receives the parts of the value. */
    public interface Receiver {
        void stringPiece(byte[] piece);

        void element(byte[] element);

        void member(byte[] member);

        void member(byte[] member, double score);

        void field(byte[] field, byte[] value, long expireAtMillis);

        void streamEntry(String id, List<byte[]> fieldsAndValues);

        void streamMetadata(String... parts);
    }

    /** The types that can be read in pages, with the command that returns the length. */
    static final Map<String, String> LENGTH_COMMANDS = Map.of(
            "string", "STRLEN", "list", "LLEN", "zset", "ZCARD", "set", "SCARD", "hash", "HLEN", "stream", "XLEN");

    private static final int PAGE_ELEMENTS_MAX = 500;

    private final ServerReader server;
    private final String key;
    private final Receiver receiver;
    private final Predicate<String> abandoned;
    private final PageSize pageSize = new PageSize(PAGE_ELEMENTS_MAX);
    private long valueBytes;
    private long length;
    private long overheadBytes;

    /** {@code abandoned} ends the reading early, with an incomplete value. */
    public PagedValue(ServerReader server, String key, Receiver receiver, Predicate<String> abandoned) {
        this.server = server;
        this.key = key;
        this.receiver = receiver;
        this.abandoned = abandoned;
    }

    /** Reads the value. Returns false if its type has no commands for pages, or if single elements are too large. */
    public boolean read(String type, ValueSize size) throws ToolException {
        String lengthCommand = LENGTH_COMMANDS.get(type);
        if (lengthCommand == null) {
            return false;
        }
        valueBytes = size.worstBytes();
        length = number(query(lengthCommand, key));
        if (!type.equals("string")
                && size.isMeasured()
                && length > 0
                && !server.headroom().tolerates(valueBytes / length)) {
            return false;
        }
        // The memory that Redis needs for an element besides its content, roughly.
        overheadBytes = switch (type) {
            case "list", "stream" -> 8;
            case "zset" -> 112;
            default -> 64;
        };
        switch (type) {
            case "string" -> string();
            case "list", "zset" -> ranges(type.equals("zset"));
            case "set", "hash" -> scan(type.equals("hash"));
            default -> stream();
        }
        return true;
    }

    /** Returns the number of elements for the next page. */
    private int nextPage() throws ToolException {
        Headroom headroom = server.headroom();
        int count = pageSize.next(headroom.batchBytes());
        // Allocators round up by as much as a quarter.
        long explainedBytes = length * (pageSize.meanBytes() * 5 / 4 + overheadBytes);
        if (headroom.evicts() && valueBytes - explainedBytes > headroom.valueBytes()) {
            // The elements so far are too small for the value's size, so a run of large ones may start anywhere.
            return Math.clamp(headroom.valueBytes() / ValueSize.UNKNOWN_ELEMENT_BYTES, 1, count);
        }
        return count;
    }

    /** Returns an empty reply if a client has deleted or replaced the key meanwhile. The comparison then reads it again. */
    private Reply query(Object... command) throws ToolException {
        if (abandoned.test(key)) {
            return Reply.Array.of();
        }
        Reply reply = server.attempt(Stream.of(command).map(String::valueOf).toArray(String[]::new));
        return reply.isError() && text(reply).matches("(?s)(WRONGTYPE|NOGROUP|ERR no such key).*")
                ? Reply.Array.of()
                : server.require(reply, command[0].toString());
    }

    private static List<byte[]> elements(Reply array) {
        return array.elements().stream().map(part -> ByteText.bytes(text(part))).toList();
    }

    private void string() throws ToolException {
        for (long first = 0, end; first < length; first = end) {
            end = Math.min(length, first + server.headroom().batchBytes());
            receiver.stringPiece(ByteText.bytes(text(query("GETRANGE", key, first, end - 1))));
        }
    }

    private void ranges(boolean scored) throws ToolException {
        for (long first = 0, end; first < length; first = end) {
            int count = nextPage();
            end = Math.min(length, first + count);
            Reply page =
                    scored ? query("ZRANGE", key, first, end - 1, "WITHSCORES") : query("LRANGE", key, first, end - 1);
            if (page.elements().isEmpty()) {
                return;
            }
            pageSize.record(count, (int) (end - first), page);
            if (scored) {
                scoredMembers(elements(page));
            } else {
                elements(page).forEach(receiver::element);
            }
        }
    }

    private void scoredMembers(List<byte[]> pairs) {
        for (int i = 0; i < pairs.size(); i += 2) {
            String score = ByteText.of(pairs.get(i + 1)).replace("inf", "Infinity");
            receiver.member(pairs.get(i), Double.parseDouble(score));
        }
    }

    /** A table that shrinks meanwhile returns elements twice. The comparison then reads the key again. */
    private void scan(boolean isHash) throws ToolException {
        long elementsLeft = 2 * length + PAGE_ELEMENTS_MAX;
        String cursor = "0";
        do {
            int page = nextPage();
            List<Reply> reply = query(isHash ? "HSCAN" : "SSCAN", key, cursor, "COUNT", page)
                    .elements();
            if (reply.isEmpty()) {
                return;
            }
            cursor = text(reply.getFirst());
            List<byte[]> found = elements(reply.getLast());
            if (!isHash) {
                found.forEach(receiver::member);
            } else if (!found.isEmpty()) {
                fields(found);
            }
            int count = isHash ? found.size() / 2 : found.size();
            pageSize.record(page, count, reply.getLast());
            elementsLeft -= count;
        } while (!cursor.equals("0") && elementsLeft > 0);
    }

    private void fields(List<byte[]> pairs) throws ToolException {
        List<Object> command = new ArrayList<>(List.of("HPEXPIRETIME", key, "FIELDS", pairs.size() / 2));
        for (int i = 0; i < pairs.size(); i += 2) {
            command.add(ByteText.of(pairs.get(i)));
        }
        List<Reply> expiries = server.works("HPEXPIRETIME", Probe.KEY, "FIELDS", "1", "f")
                ? query(command.toArray()).elements()
                : List.of();
        for (int i = 0; i < pairs.size(); i += 2) {
            receiver.field(pairs.get(i), pairs.get(i + 1), expiries.isEmpty() ? -1 : number(expiries.get(i / 2)));
        }
    }

    private void stream() throws ToolException {
        String lastId = field(query("XINFO", "STREAM", key), "last-generated-id");
        PageSize pending = new PageSize(PAGE_ELEMENTS_MAX);
        receiver.streamMetadata(lastId);
        byId(
                lastId,
                pageSize,
                (from, count) -> List.of("XRANGE", key, from, lastId, "COUNT", count),
                (id, fields) -> receiver.streamEntry(id, elements(fields)));
        for (Reply group : query("XINFO", "GROUPS", key).elements()) {
            String name = field(group, "name");
            receiver.streamMetadata(name, field(group, "last-delivered-id"));
            // The third field of the summary is the greatest pending ID.
            List<Reply> summary = query("XPENDING", key, name).elements();
            String lastPending = summary.size() > 2 ? text(summary.get(2)) : "";
            byId(
                    lastPending,
                    pending,
                    (from, count) -> List.of("XPENDING", key, name, from, lastPending, count),
                    (id, owner) -> receiver.streamMetadata(name, id, text(owner)));
        }
    }

    /** Passes the ID and the second part of each item up to {@code lastId}, which is empty if there are no items. */
    private void byId(
            String lastId,
            PageSize size,
            BiFunction<String, Integer, List<Object>> pageFrom,
            BiConsumer<String, Reply> items)
            throws ToolException {
        for (String id = ""; !id.equals(lastId); ) {
            int count = size.equals(pageSize)
                    ? nextPage()
                    : size.next(server.headroom().batchBytes());
            Reply page =
                    query(pageFrom.apply(id.isEmpty() ? "-" : "(" + id, count).toArray());
            size.record(count, page.elements().size(), page);
            if (page.elements().isEmpty()) {
                return;
            }
            for (Reply item : page.elements()) {
                id = text(item.elements().getFirst());
                items.accept(id, item.elements().get(1));
            }
        }
    }
}
