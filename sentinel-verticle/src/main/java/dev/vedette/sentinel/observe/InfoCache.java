package dev.vedette.sentinel.observe;

import dev.vedette.sentinel.decide.LinkId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Keeps each node's last INFO for SENTINEL INFO-CACHE, and knows which nodes can send only some sections. During a failover, every
 * sentinel queries each node several times while clients wait, and a whole INFO takes the node several times as long.
 */
final class InfoCache {

    /** The sections that {@link InfoReader} and the quorum groups read. */
    private static final List<String> MONITORED =
            List.of("server", "persistence", "replication", "cluster", "keyspace");

    /**
     * Every reply restarts the INFO period, so frequent brief queries would postpone the whole one for ever. The limit is well above
     * that period, so that a failover normally finds a recent whole reply.
     */
    private static final long WHOLE_AGE_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    /** INFO accepts several sections since Redis 7.0. */
    private static final Pattern SEVERAL_SECTIONS = Pattern.compile("\nredis_version:([7-9]|\\d\\d+)\\.");

    private static final String SECTION_SEPARATOR = "\r\n\r\n";

    private static final class Node {
        private final String whole;
        private final long wholeNanos;
        private String partial = "";
        private boolean acceptsSections;

        Node(String whole, long wholeNanos) {
            this.whole = whole;
            this.wholeNanos = wholeNanos;
            acceptsSections = SEVERAL_SECTIONS.matcher(whole).find();
        }
    }

    private final Map<LinkId.ToNode, Node> nodes = new HashMap<>();

    /** Returns the arguments of the shortest sufficient INFO; none requests the default sections. */
    List<String> monitoredSections(LinkId.ToNode link, long nowNanos) {
        Node node = nodes.get(link);
        return node != null && node.acceptsSections && nowNanos - node.wholeNanos < WHOLE_AGE_NANOS_MAX
                ? MONITORED
                : List.of();
    }

    /** Stores the reply to an INFO with these arguments. */
    void received(LinkId.ToNode link, List<String> sections, String text, long nowNanos) {
        Node node = nodes.get(link);
        if (node == null || sections.isEmpty()) {
            nodes.put(link, new Node(text, nowNanos));
        } else {
            node.partial = text;
        }
    }

    /** Makes the next INFO request the default sections. */
    void sectionsRefused(LinkId.ToNode link) {
        Node node = nodes.get(link);
        if (node != null) {
            node.acceptsSections = false;
        }
    }

    /** Returns the newest text of each section. */
    Optional<String> text(LinkId.ToNode link) {
        Node node = nodes.get(link);
        if (node == null || node.partial.isEmpty()) {
            return Optional.ofNullable(node).map(found -> found.whole);
        }
        Map<String, String> byHeading = new LinkedHashMap<>();
        for (String section :
                (node.whole.strip() + SECTION_SEPARATOR + node.partial.strip()).split(SECTION_SEPARATOR)) {
            byHeading.put(section.lines().findFirst().orElse(""), section);
        }
        return Optional.of(String.join(SECTION_SEPARATOR, byHeading.values()) + "\r\n");
    }

    void retain(Predicate<LinkId.ToNode> monitored) {
        nodes.keySet().removeIf(monitored.negate());
    }
}
