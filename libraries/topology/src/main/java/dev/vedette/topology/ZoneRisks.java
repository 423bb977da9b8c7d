package dev.vedette.topology;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the availability zones whose loss would stop a shard. A member with an empty zone is assumed to survive. */
public final class ZoneRisks {
    /** Separates the warnings in a status field. */
    public static final String SEPARATOR = " | ";

    private final List<String> risks = new ArrayList<>();
    private final Set<String> withoutZone = new TreeSet<>();
    private boolean anyZone;

    /** Records a server or sentinel. There are no warnings unless one of them has a zone. */
    public void addMember(String address, String zone) {
        anyZone |= !zone.isEmpty();
        if (zone.isEmpty()) {
            withoutZone.add(address);
        }
    }

    /**
     * Checks one shard.
     *
     * @param leaders the zones of the master and of the replicas that could be promoted
     * @param copies the zones of the nodes that can confirm writes
     * @param minInSync the number of copies that a write needs
     */
    public void checkShard(String master, List<String> leaders, List<String> copies, int minInSync) {
        for (String zone : named(copies)) {
            String loss = "Losing zone " + zone + " would stop the shard of " + master + ": ";
            int left = outside(zone, copies);
            if (outside(zone, leaders) == 0) {
                risks.add(loss + "no replica in another zone can be promoted. Add a replica in another zone");
            } else if (left < minInSync) {
                risks.add(loss + "writes need " + minInSync + " copies, and " + left
                        + " would remain. Add or move replicas to other zones");
            }
        }
    }

    /**
     * Checks the voters' majority.
     *
     * @param running the zones of the voters that are running
     * @param kind the processes that can vote, in the plural
     */
    public void checkVoters(List<String> running, int voters, String kind) {
        for (String zone : named(running)) {
            int left = outside(zone, running);
            if (2 * left <= voters) {
                risks.add("Losing zone " + zone + " would prevent failovers: " + left + " of " + voters
                        + " voters would remain. Spread three or more " + kind + " evenly over at least three zones");
            }
        }
    }

    /** Returns the warnings. Each is one line with its remedy and without a final period. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(risks);
        if (anyZone && !withoutZone.isEmpty()) {
            warnings.add("The zone of these members is unknown: " + String.join(" ", withoutZone)
                    + ". Set availability-zone on them");
        }
        warnings.replaceAll(warning -> warning.replaceAll("[\r\n|]", " "));
        return warnings;
    }

    private static List<String> named(List<String> zones) {
        return zones.stream()
                .filter(zone -> !zone.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    private static int outside(String zone, List<String> zones) {
        return zones.size() - Collections.frequency(zones, zone);
    }
}
