package dev.vedette.console;

import dev.vedette.testkit.Ports;
import dev.vedette.wire.bus.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Ten replication groups of five servers, monitored by three sentinels, with nearly every problem that the headline
 * reports.
 */
final class SimulatedFleet {

    static final String MARKUP = "<img/src/onerror>";
    static final List<String> NAMES =
            List.of("cache", "carts", "feeds", "geo", "locks", "orders", "queue", "search", "sessions", MARKUP);

    private static final int SERVERS = 5;
    private static final int SENTINELS = 3;

    /** Reserved, because the console connects to an unresponsive node. */
    private final List<Integer> ports = Stream.generate(Ports::reserve)
            .limit(NAMES.size() * SERVERS + SENTINELS + 1L)
            .toList();

    /** Server 0 is the master; server 4 follows server 3. */
    String id(String family, int server) {
        return "127.0.0.1:" + port(family, server);
    }

    private int port(String family, int server) {
        return ports.get(NAMES.indexOf(family) * SERVERS + server);
    }

    List<NodeStatus> reports(long nowMillis) {
        List<NodeStatus> reports = new ArrayList<>();
        for (String family : NAMES) {
            for (int i = 0; i < SERVERS; i++) {
                reports.add(
                        status(id(family, i), NodeStatus.SERVER, server(family, i, nowMillis) + trouble(family + i)));
            }
        }
        for (int i = 0; i < SENTINELS; i++) {
            StringBuilder info = new StringBuilder("# Sentinel|");
            for (String family : NAMES) {
                boolean dissents = i == 2 && family.equals("geo");
                info.append("master" + NAMES.indexOf(family) + ":name=" + family + ",status=ok,address="
                        + id(family, dissents ? 1 : 0) + "|");
            }
            reports.add(
                    status("127.0.0.1:" + ports.get(NAMES.size() * SERVERS + i), NodeStatus.SENTINEL, info.toString()));
        }
        return reports;
    }

    private static NodeStatus status(String id, String kind, String info) {
        return new NodeStatus(id, kind, 0, info.replace("|", "\r\n"));
    }

    private String server(String family, int number, long nowMillis) {
        int size = NAMES.indexOf(family) + 1;
        long ops = Math.round(size * (900 + 500 * Math.sin(nowMillis / 9e6 + size)) / (1 + 2 * number));
        long offset = nowMillis / 10 - (family.equals("feeds") && number == 2 ? 3_900_000 : 0);
        return "# Server|vedette_version:0.1.0|connected_clients:" + ops / 50 + "|instantaneous_ops_per_sec:" + ops
                + "|used_memory:" + (size * 9_000_000L + ops * 999)
                + "|master_repl_offset:" + offset + "|slave_repl_offset:" + offset
                + (number == 0
                        ? "|role:master|"
                        : "|role:slave|master_link_status:up|master_host:127.0.0.1|master_port:"
                                + port(family, number == 4 ? 3 : 0) + "|");
    }

    private String trouble(String server) {
        return switch (server) {
            case "queue0" -> "min_slaves_good_slaves:0";
            case "orders1" -> "rdb_last_bgsave_status:err";
            case "orders2" -> "aof_last_write_status:err";
            case "orders3" -> "lost_writes:3|lost_writes_last_file:" + MARKUP;
            case "search0" -> "maxmemory:83500000|maxmemory_policy:noeviction";
            case "search1" -> "vedette_version:0.2.0";
            case "locks4" -> "master_link_status:down|master_port:" + ports.getLast();
            default -> "";
        };
    }
}
