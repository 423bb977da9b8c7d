package dev.vedette.tools.backup;

import static dev.vedette.tools.backup.ComparedServer.field;
import static dev.vedette.tools.backup.ComparedServer.text;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.host.KeyState;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Hashes one large value with many small commands, because DUMP would block its server. It covers the same content as {@code
 * PayloadDigest}, but the two results are not comparable.
 *
 * <p>Clients may add to a value faster than this reads it, so each loop first reads its bound.
 */
final class PagedDigest {

    private static final int PAGE = 500;
    private static final String COUNT = Integer.toString(PAGE);
    private static final int STRING_PAGE_BYTES = 1 << 20;

    private final ComparedServer server;
    private final String key;
    private final HashStream64 hash = Hashing.komihash5_0().hashStream();
    private final ElementDigest elements;

    private PagedDigest(ComparedServer server, String key, long horizonMillis) {
        this.server = server;
        this.key = key;
        this.elements = new ElementDigest(horizonMillis);
    }

    /**
     * Reads a key in pages, or with DUMP if its type has no commands for that.
     *
     * @param horizonMillis hash fields that expire before this Unix time are omitted
     */
    static KeyState of(ComparedServer server, String key, long horizonMillis) throws ToolException {
        PagedDigest digest = new PagedDigest(server, key, horizonMillis);
        long expiry = server.requestExpiries(List.of(key), true).collect()[0];
        String type = text(server.call("TYPE", key));
        switch (type) {
            case "string" -> digest.string();
            case "list" -> digest.list();
            case "zset" -> digest.sortedSet();
            case "set" -> digest.scan("SCARD", "SSCAN", 1);
            case "hash" -> digest.scan("HLEN", "HSCAN", 2);
            case "stream" -> digest.stream();
            default -> {
                return server.requestStates(List.of(key), true).collect().getFirst();
            }
        }
        return type.equals("string") || type.equals("stream")
                ? new KeyState(type, digest.hash.getAsLong(), expiry)
                : digest.elements.finish(expiry);
    }

    /**
     * Returns a horizon for comparing a hash whose fields keep expiring: a time at which the reading of both sides will have ended.
     *
     * @param lastReadingMillis the duration of the previous attempt, or 0
     */
    static long horizon(long lastReadingMillis) {
        return System.currentTimeMillis() + 2 * lastReadingMillis + KeyState.CLOCK_SKEW_MILLIS;
    }

    private static byte[] bytes(Reply reply) {
        return ByteText.bytes(text(reply));
    }

    /** Returns an empty reply if a client has deleted or replaced the key meanwhile. The comparison then reads it again. */
    private Reply read(String... command) throws ToolException {
        Reply reply = server.attempt(command);
        return reply instanceof Reply.Error(String error) && error.matches("(?s)(WRONGTYPE|NOGROUP|ERR no such key).*")
                ? Reply.Array.of()
                : server.require(reply, command[0]);
    }

    private void put(Reply reply) {
        hash.putString(text(reply)).putInt(reply.elements().size());
        reply.elements().forEach(this::put);
    }

    private void string() throws ToolException {
        long length = ComparedServer.number(read("STRLEN", key));
        for (long at = 0; at < length; at += STRING_PAGE_BYTES) {
            String last = Long.toString(Math.min(length, at + STRING_PAGE_BYTES) - 1);
            hash.putString(text(read("GETRANGE", key, Long.toString(at), last)));
        }
    }

    private void list() throws ToolException {
        long length = ComparedServer.number(read("LLEN", key));
        for (long at = 0; at < length; at += PAGE) {
            Reply page = read("LRANGE", key, Long.toString(at), Long.toString(at + PAGE - 1));
            page.elements().forEach(element -> elements.element(bytes(element)));
            if (page.elements().size() < PAGE) {
                return;
            }
        }
    }

    private void sortedSet() throws ToolException {
        long size = ComparedServer.number(read("ZCARD", key));
        for (long at = 0; at < size; at += PAGE) {
            String last = Long.toString(Math.min(size, at + PAGE) - 1);
            List<Reply> page =
                    read("ZRANGE", key, Long.toString(at), last, "WITHSCORES").elements();
            for (int i = 0; i < page.size(); i += 2) {
                elements.member(
                        bytes(page.get(i)),
                        Double.parseDouble(text(page.get(i + 1)).replace("inf", "Infinity")));
            }
            if (page.size() < 2 * PAGE) {
                return;
            }
        }
    }

    /** @param width the replies per element: 1 for a set, 2 for a hash */
    private void scan(String sizeCommand, String command, int width) throws ToolException {
        // A cursor has no known end, and a scan may return an element twice.
        long elementsLeft = 2 * ComparedServer.number(read(sizeCommand, key)) + PAGE;
        String cursor = "0";
        do {
            List<Reply> reply = read(command, key, cursor, "COUNT", COUNT).elements();
            if (reply.isEmpty()) {
                return;
            }
            cursor = text(reply.getFirst());
            List<Reply> page = reply.getLast().elements();
            List<Reply> expiries = width == 2 && !page.isEmpty() ? fieldExpiries(page) : List.of();
            for (int i = 0; i < page.size(); i += width) {
                if (width == 1) {
                    elements.member(bytes(page.get(i)));
                } else {
                    long expiry = expiries.isEmpty() ? -1 : ComparedServer.number(expiries.get(i / 2));
                    elements.field(bytes(page.get(i)), bytes(page.get(i + 1)), expiry);
                }
            }
            elementsLeft -= page.size() / width;
        } while (!cursor.equals("0") && elementsLeft > 0);
    }

    private List<Reply> fieldExpiries(List<Reply> pairs) throws ToolException {
        if (!server.has("HPEXPIRETIME")) {
            return List.of();
        }
        List<String> command =
                new ArrayList<>(List.of("HPEXPIRETIME", key, "FIELDS", Integer.toString(pairs.size() / 2)));
        for (int i = 0; i < pairs.size(); i += 2) {
            command.add(text(pairs.get(i)));
        }
        return read(command.toArray(String[]::new)).elements();
    }

    private void stream() throws ToolException {
        String lastId = field(read("XINFO", "STREAM", key), "last-generated-id");
        byId(lastId, from -> new String[] {"XRANGE", key, from, lastId, "COUNT", COUNT});
        hash.putString(lastId);
        for (Reply group : read("XINFO", "GROUPS", key).elements()) {
            String name = field(group, "name");
            hash.putString(name).putString(field(group, "last-delivered-id"));
            // The third field of the summary is the greatest pending ID.
            List<Reply> summary = read("XPENDING", key, name).elements();
            String lastPending = summary.size() > 2 ? text(summary.get(2)) : "";
            byId(lastPending, from -> new String[] {"XPENDING", key, name, from, lastPending, COUNT});
        }
    }

    /**
     * Hashes the first two parts of each item: an ID with its fields, or with its owner.
     *
     * @param lastId the ID at which the pages end, or an empty string if there are no items
     */
    private void byId(String lastId, Function<String, String[]> pageFrom) throws ToolException {
        String from = "-";
        while (!lastId.isEmpty() && !from.equals("(" + lastId)) {
            List<Reply> page = read(pageFrom.apply(from)).elements();
            page.forEach(item -> item.elements().subList(0, 2).forEach(this::put));
            if (page.size() < PAGE) {
                return;
            }
            from = "(" + text(page.getLast().elements().getFirst());
        }
    }
}
