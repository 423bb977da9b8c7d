package dev.vedette.store.family.connection;

import dev.vedette.acl.User;
import dev.vedette.commands.Errors;
import dev.vedette.net.HostPort;
import dev.vedette.store.command.Call;
import dev.vedette.store.family.acl.Users;
import dev.vedette.store.state.client.ClientLine;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The filters of CLIENT KILL and CLIENT LIST. A client must match all of them. A repeated filter replaces the earlier
 * one, except that IDs accumulate.
 */
final class ClientFilter {

    private static final String NOT = "not-";
    /** The letters that the {@code flags} field of CLIENT LIST can have in Redis or Valkey. */
    private static final String FLAGS = "AbBcdeEiIMNOPrRStTuUx";

    private final Call call;
    private final Users users;
    private final boolean kills;
    private final Map<String, Predicate<Session>> filters = new HashMap<>();
    private final Set<Long> ids = new LinkedHashSet<>();
    private final Set<Long> excludedIds = new LinkedHashSet<>();
    private boolean skipMe;

    /** Parses the filters from argument 2 on. Fails the call if one is invalid. */
    ClientFilter(Call call, Users users, boolean kills) {
        this.call = call;
        this.users = users;
        this.kills = kills;
        this.skipMe = kills;
        for (int i = 2; i < call.argc() && !call.failed(); ) {
            i = read(i);
        }
    }

    /** Returns the matching clients. If IDs were given, they determine the order. */
    List<Session> select(ClientRegistry registry) {
        Stream<Session> candidates = ids.isEmpty()
                ? registry.all().stream()
                : ids.stream().flatMap(id -> Stream.ofNullable(registry.get(id)));
        return candidates
                .filter(session -> !excludedIds.contains(session.id()) && !(skipMe && session == call.session()))
                .filter(session -> filters.values().stream().allMatch(filter -> filter.test(session)))
                .toList();
    }

    /** Reads the filter at argument {@code i} and returns the position after it. */
    private int read(int i) {
        if (i + 1 == call.argc()) {
            call.fail(Errors.SYNTAX);
            return i;
        }
        String name = call.args().text(i).toLowerCase(Locale.ROOT);
        String value = call.args().text(i + 1);
        switch (name) {
            case "id" -> {
                return readIds(i + 1, ids);
            }
            case "not-id" -> {
                return readIds(i + 1, excludedIds);
            }
            case "skipme" -> {
                skipMe = value.equalsIgnoreCase("yes");
                if (!skipMe && !value.equalsIgnoreCase("no")) {
                    call.fail(Errors.SYNTAX);
                }
            }
            case "maxage" -> {
                long seconds = seconds(name, i + 1);
                filters.put(name, session -> (call.wallMillis() - session.createdMillis) / 1000 >= seconds);
            }
            case "idle" -> {
                long seconds = seconds(name, i + 1);
                filters.put(name, session -> (call.wallMillis() - session.lastInteractionMillis()) / 1000 >= seconds);
            }
            default -> {
                boolean negated = name.startsWith(NOT);
                Predicate<Session> filter = property(negated ? name.substring(NOT.length()) : name, value, i + 1);
                if (filter != null) {
                    filters.put(name, negated ? filter.negate() : filter);
                }
            }
        }
        return i + 2;
    }

    /** Reads IDs up to the next filter name. Redis and Valkey differ on invalid ones; the errors are Redis's. */
    private int readIds(int first, Set<Long> into) {
        int i = first;
        do {
            into.add(
                    kills
                            ? call.integerArg(i, 1, Long.MAX_VALUE, "ERR client-id should be greater than 0")
                            : call.integerArg(i, "ERR Invalid client ID"));
            i++;
        } while (i < call.argc()
                && !call.failed()
                && (call.args().text(i).matches("-?[0-9]+") || !kills && i + 1 == call.argc()));
        return i;
    }

    private long seconds(String name, int arg) {
        long seconds = call.integerArg(arg, "ERR " + name + " is not an integer or out of range");
        if (!call.failed() && seconds <= 0) {
            call.fail("ERR " + name + " should be greater than 0");
        }
        return seconds;
    }

    /** Returns a filter that can be negated, or null after failing the call. */
    private @Nullable Predicate<Session> property(String name, String value, int arg) {
        return switch (name) {
            case "addr" -> session -> value.equals(session.connection().remoteAddress());
            case "laddr" -> session -> value.equals(session.connection().localAddress());
            case "ip" -> session -> value.equals(ip(session));
            // An empty name means that the client has none, which no filter matches.
            case "name" -> session -> !value.isEmpty() && value.equals(session.options.name());
            case "lib-name" -> session -> !value.isEmpty() && value.equals(session.options.libraryName());
            case "lib-ver" -> session -> !value.isEmpty() && value.equals(session.options.libraryVersion());
            case "type" -> type(value);
            case "user" -> {
                User user = users.account(call.args().bytes(arg));
                yield user == null ? invalid("ERR No such user '" + value + "'") : session -> user == session.account();
            }
            case "db" -> {
                long database = call.integerArg(arg, "ERR DB is not an integer or out of range");
                int last = call.keyspace().databaseCount() - 1;
                yield !call.failed() && (database < 0 || database > last)
                        ? invalid("ERR DB number should be between 0 and " + last)
                        : session -> session.database() == database;
            }
            case "flags" ->
                contains(FLAGS, value)
                        ? session -> contains(ClientLine.flags(session), value)
                        : invalid("ERR Unknown flags found in the provided filter: " + value);
            case "capa" ->
                contains("r", value)
                        ? session -> value.isEmpty() || session.options.has(Flag.FOLLOWS_REDIRECTS)
                        : invalid("ERR Unknown capa found in the provided filter: " + value);
            default -> invalid(Errors.SYNTAX);
        };
    }

    private @Nullable Predicate<Session> type(String type) {
        return switch (type.toLowerCase(Locale.ROOT)) {
            case "normal" -> session -> session.kind() == Session.Kind.NORMAL && !session.isSubscribed();
            case "pubsub" -> session -> session.kind() == Session.Kind.NORMAL && session.isSubscribed();
            case "master", "primary" -> session -> session.kind() == Session.Kind.MASTER;
            case "replica", "slave" -> session -> session.kind() == Session.Kind.REPLICA;
            default -> invalid("ERR Unknown client type '" + type + "'");
        };
    }

    private @Nullable Predicate<Session> invalid(String error) {
        call.fail(error);
        return null;
    }

    private static boolean contains(String letters, String wanted) {
        return wanted.chars().allMatch(letter -> letters.indexOf(letter) >= 0);
    }

    private static String ip(Session session) {
        HostPort address = HostPort.parseOrNull(session.connection().remoteAddress());
        return address == null ? "" : address.host();
    }
}
