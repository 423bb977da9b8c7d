package dev.vedette.tools.backup;

import static dev.vedette.tools.backup.ServerReader.field;
import static dev.vedette.tools.backup.ServerReader.number;
import static dev.vedette.tools.backup.ServerReader.text;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads one large value into a hash with many small commands, because DUMP would block its server. Clients may add to a value
 * faster than this reads it, so each loop has a bound that is read first.
 *
 * @param abandoned ends the reading early, with an invalid hash
 */
record PagedValue(ServerReader server, String key, ValueHash hash, Predicate<String> abandoned) {

    static final int PAGE_BYTES = 1 << 20;

    /** The types that can be read in pages, with the command that returns the length. */
    static final Map<String, String> LENGTH_COMMANDS = Map.of(
            "string", "STRLEN", "list", "LLEN", "zset", "ZCARD", "set", "SCARD", "hash", "HLEN", "stream", "XLEN");

    private static final int PAGE_ELEMENTS_MAX = 500;

    /** Reads a value of about this size. Returns false if its type has no commands for pages. */
    boolean read(long bytes) throws ToolException {
        String type = text(server.call("TYPE", key));
        String lengthCommand = LENGTH_COMMANDS.get(type);
        if (lengthCommand == null) {
            return false;
        }
        long length = number(query(lengthCommand, key));
        int page = Math.clamp(length * PAGE_BYTES / bytes, 1, PAGE_ELEMENTS_MAX);
        switch (type) {
            case "string" -> ranges(type, length, PAGE_BYTES);
            case "list", "zset" -> ranges(type, length, page);
            case "set", "hash" -> scan(type.equals("hash"), length, page);
            default -> stream(page);
        }
        return true;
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

    private void ranges(String type, long length, int page) throws ToolException {
        for (long first = 0; first < length; first += page) {
            long last = Math.min(length, first + page) - 1;
            switch (type) {
                case "string" -> hash.stringPiece(ByteText.bytes(text(query("GETRANGE", key, first, last))));
                case "list" -> elements(query("LRANGE", key, first, last)).forEach(hash::element);
                default -> scoredMembers(elements(query("ZRANGE", key, first, last, "WITHSCORES")));
            }
        }
    }

    private void scoredMembers(List<byte[]> pairs) {
        for (int i = 0; i < pairs.size(); i += 2) {
            String score = ByteText.of(pairs.get(i + 1)).replace("inf", "Infinity");
            hash.member(pairs.get(i), Double.parseDouble(score));
        }
    }

    /** A table that shrinks meanwhile returns elements twice. The comparison then reads the key again. */
    private void scan(boolean isHash, long length, int page) throws ToolException {
        long elementsLeft = 2 * length + page;
        String cursor = "0";
        do {
            List<Reply> reply = query(isHash ? "HSCAN" : "SSCAN", key, cursor, "COUNT", page)
                    .elements();
            if (reply.isEmpty()) {
                return;
            }
            cursor = text(reply.getFirst());
            List<byte[]> found = elements(reply.getLast());
            if (!isHash) {
                found.forEach(hash::member);
            } else if (!found.isEmpty()) {
                fields(found);
            }
            elementsLeft -= isHash ? found.size() / 2 : found.size();
        } while (!cursor.equals("0") && elementsLeft > 0);
    }

    private void fields(List<byte[]> pairs) throws ToolException {
        List<Object> command = new ArrayList<>(List.of("HPEXPIRETIME", key, "FIELDS", pairs.size() / 2));
        for (int i = 0; i < pairs.size(); i += 2) {
            command.add(ByteText.of(pairs.get(i)));
        }
        List<Reply> expiries =
                server.has("HPEXPIRETIME") ? query(command.toArray()).elements() : List.of();
        for (int i = 0; i < pairs.size(); i += 2) {
            hash.field(pairs.get(i), pairs.get(i + 1), expiries.isEmpty() ? -1 : number(expiries.get(i / 2)));
        }
    }

    private void stream(int page) throws ToolException {
        String lastId = field(query("XINFO", "STREAM", key), "last-generated-id");
        hash.streamMetadata(lastId);
        byId(
                lastId,
                from -> List.of("XRANGE", key, from, lastId, "COUNT", page),
                (id, fields) -> hash.streamEntry(id, elements(fields)));
        for (Reply group : query("XINFO", "GROUPS", key).elements()) {
            String name = field(group, "name");
            hash.streamMetadata(name, field(group, "last-delivered-id"));
            // The third field of the summary is the greatest pending ID.
            List<Reply> summary = query("XPENDING", key, name).elements();
            String lastPending = summary.size() > 2 ? text(summary.get(2)) : "";
            byId(
                    lastPending,
                    from -> List.of("XPENDING", key, name, from, lastPending, PAGE_ELEMENTS_MAX),
                    (id, owner) -> hash.streamMetadata(name, id, text(owner)));
        }
    }

    /** Passes the ID and the second part of each item up to {@code lastId}, which is empty if there are no items. */
    private void byId(String lastId, Function<String, List<Object>> pageFrom, BiConsumer<String, Reply> receiver)
            throws ToolException {
        for (String id = ""; !id.equals(lastId); ) {
            Reply page = query(pageFrom.apply(id.isEmpty() ? "-" : "(" + id).toArray());
            if (page.elements().isEmpty()) {
                return;
            }
            for (Reply item : page.elements()) {
                id = text(item.elements().getFirst());
                receiver.accept(id, item.elements().get(1));
            }
        }
    }
}
