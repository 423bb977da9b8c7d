package dev.vedette.client.topology;

import dev.vedette.client.Endpoint;
import dev.vedette.net.HostPort;
import dev.vedette.topology.SlotSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * One line of CLUSTER NODES or CLUSTER REPLICAS.
 *
 * @param address has an empty host if the server does not know it
 * @param masterId the master's id for a replica; the server's own id for a master
 * @param openSlots the slots that the server is moving key by key
 */
public record Member(
        String id,
        Endpoint address,
        int clusterPort,
        Set<String> flags,
        String masterId,
        long epoch,
        SlotSet slots,
        SlotSet openSlots) {

    private static final int FIRST_SLOT_FIELD = 8;
    private static final int SHORT_ID_LENGTH = 8;

    /**
     * Parses all lines, and throws an IllegalArgumentException if one is malformed.
     *
     * @param asked replaces the address of the server that sent the lines, which may be empty or unreachable; null keeps it
     */
    public static List<Member> allIn(String text, @Nullable Endpoint asked) {
        return text.lines()
                .filter(line -> !line.isBlank())
                .map(line -> parse(line, asked))
                .toList();
    }

    private static Member parse(String line, @Nullable Endpoint asked) {
        String[] fields = line.trim().split(" ", -1);
        int at = fields.length < FIRST_SLOT_FIELD ? -1 : fields[1].indexOf('@');
        if (at < 0 || fields[0].length() < SHORT_ID_LENGTH) {
            throw new IllegalArgumentException("invalid line '" + line + "'");
        }
        Set<String> flags = Set.copyOf(List.of(fields[2].split(",", -1)));
        Endpoint listed = new Endpoint.Tcp(HostPort.parse(fields[1].substring(0, at)));
        StringJoiner slots = new StringJoiner(" ");
        StringJoiner open = new StringJoiner(" ");
        for (int i = FIRST_SLOT_FIELD; i < fields.length; i++) {
            if (fields[i].startsWith("[")) {
                open.add(fields[i].substring(1).split("-", -1)[0]);
            } else {
                slots.add(fields[i]);
            }
        }
        return new Member(
                fields[0],
                asked != null && flags.contains("myself") ? asked : listed,
                Integer.parseInt(fields[1].substring(at + 1).split(",", -1)[0]),
                flags,
                fields[3].equals("-") ? fields[0] : fields[3],
                Long.parseLong(fields[6]),
                SlotSet.parse(slots.toString()),
                SlotSet.parse(open.toString()));
    }

    /** Describes a master outside cluster mode, which holds the keys of all slots. */
    public static Member standalone(Endpoint address) {
        return new Member("", address, 0, Set.of("master"), "", 0, SlotSet.of(0, SlotSet.SLOTS - 1), SlotSet.EMPTY);
    }

    public boolean isMaster() {
        return flags.contains("master");
    }

    public boolean isFailed() {
        return flags.contains("fail");
    }

    public String shortId() {
        return id.substring(0, SHORT_ID_LENGTH);
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
