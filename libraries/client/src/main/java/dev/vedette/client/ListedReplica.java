package dev.vedette.client;

import dev.vedette.info.InfoFields;
import dev.vedette.net.HostPort;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@code slaveN} line of a master's INFO.
 *
 * @param spelledHost the host exactly as listed, which FAILOVER TO requires
 * @param port 0 for a client that does not listen, such as a backup
 * @param offset the acknowledged replication offset, or -1
 * @param lagSeconds the age of that acknowledgement, or -1
 */
public record ListedReplica(String spelledHost, int port, String state, long offset, long lagSeconds) {

    private static final Pattern FIELD = Pattern.compile("slave\\d+");

    /** Returns the replicas in the order of their lines. */
    public static List<ListedReplica> allIn(InfoFields info) {
        return info.sections().values().stream()
                .flatMap(section -> section.entrySet().stream())
                .flatMap(field -> Stream.ofNullable(parse(field.getKey(), field.getValue())))
                .toList();
    }

    /** Parses {@code ip=127.0.0.1,port=6380,...}, or {@code 127.0.0.1,6380,online} from Redis before 2.8. Returns null for any other field. */
    public static @Nullable ListedReplica parse(String field, String value) {
        if (!field.startsWith("slave") || !FIELD.matcher(field).matches()) {
            return null;
        }
        Map<String, String> parts = InfoFields.parts(value);
        String[] positional = value.split(",");
        if (parts.isEmpty() && positional.length >= 3) {
            parts = Map.of("ip", positional[0], "port", positional[1], "state", positional[2]);
        }
        long port = number(parts, "port");
        return new ListedReplica(
                parts.getOrDefault("ip", ""),
                port < 0 || port > 65535 ? 0 : (int) port,
                parts.getOrDefault("state", ""),
                number(parts, "offset"),
                number(parts, "lag"));
    }

    private static long number(Map<String, String> parts, String name) {
        return InfoFields.whole(parts.getOrDefault(name, "").strip(), -1);
    }

    public HostPort address() {
        return new HostPort(spelledHost, port);
    }

    /** Returns whether it has an address to connect to. */
    public boolean listens() {
        return port > 0 && !spelledHost.isEmpty();
    }

    /** Returns false during its full sync. */
    public boolean isOnline() {
        return state.equals("online");
    }
}
