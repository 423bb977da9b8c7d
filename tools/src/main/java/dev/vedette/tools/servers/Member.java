package dev.vedette.tools.servers;

import dev.vedette.client.Endpoint;
import dev.vedette.topology.SlotSet;
import java.util.Arrays;
import java.util.Set;
import java.util.StringJoiner;

/**
 * One line of CLUSTER NODES.
 *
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
     * Parses a line.
     *
     * @param asked the address of the server that sent the line. It replaces the server's own, which may be empty or unreachable.
     * @throws IllegalArgumentException if the line is malformed
     */
    public static Member parse(String line, Endpoint asked) {
        String[] fields = line.trim().split(" ", -1);
        int at = fields.length < FIRST_SLOT_FIELD ? -1 : fields[1].indexOf('@');
        int colon = at < 0 ? -1 : fields[1].lastIndexOf(':', at);
        if (colon < 0 || fields[0].length() < SHORT_ID_LENGTH) {
            throw new IllegalArgumentException("invalid line '" + line + "'");
        }
        Set<String> flags = Set.copyOf(Arrays.asList(fields[2].split(",", -1)));
        Endpoint address = flags.contains("myself")
                ? asked
                : Endpoint.of(fields[1].substring(0, colon), Integer.parseInt(fields[1].substring(colon + 1, at)));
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
                address,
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
