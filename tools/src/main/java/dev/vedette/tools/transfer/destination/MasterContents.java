package dev.vedette.tools.transfer.destination;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.SearchIndexes;
import dev.vedette.tools.servers.ServerConnections;
import java.util.ArrayList;
import java.util.List;

/**
 * A target master before the transfer.
 *
 * @param libraries the number of function libraries; 0 if the master does not reveal them
 */
public record MasterContents(Member master, InfoFields info, int libraries, boolean hasSearchIndexes) {

    public static MasterContents of(ServerConnections nodes, Member master) throws ToolException {
        Endpoint server = master.address();
        InfoFields info = nodes.info(server);
        int listed = nodes.queryIfAllowed(server, "FUNCTION", "LIST").elements().size();
        return new MasterContents(
                master,
                info,
                Math.max(listed, (int) info.number("number_of_libraries", 0)),
                SearchIndexes.existOn(command -> nodes.queryIfAllowed(server, command)));
    }

    public static List<MasterContents> of(ServerConnections nodes, List<Member> masters) throws ToolException {
        List<MasterContents> contents = new ArrayList<>();
        for (Member master : masters) {
            contents.add(of(nodes, master));
        }
        return contents;
    }

    public Endpoint address() {
        return master.address();
    }

    public long keys() {
        return ServerConnections.keysByDatabase(info).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /** Returns the numbers of the databases that have keys. */
    public List<Integer> databases() {
        return databases(info);
    }

    public static List<Integer> databases(InfoFields info) {
        return ServerConnections.keysByDatabase(info).keySet().stream()
                .map(name -> Integer.valueOf(name.substring("db".length())))
                .toList();
    }

    public boolean hasData() {
        return keys() > 0 || libraries > 0 || hasSearchIndexes;
    }

    /** Returns the memory that counts towards {@code maxmemory}. */
    public long usedBytes() {
        return info.number("used_memory", 0) - info.number("mem_not_counted_for_evict", 0);
    }
}
