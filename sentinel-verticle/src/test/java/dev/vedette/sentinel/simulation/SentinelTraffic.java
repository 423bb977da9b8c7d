package dev.vedette.sentinel.simulation;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.Persisted;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records the messages that a sentinel receives and sends, its log and its file. The checkers know nothing else about the sentinel. */
final class SentinelTraffic {

    /** The exchange with one server. */
    static final class Server {
        @Nullable
        Info info;

        long infoMs = -1;
        long pongMs = -1;
        /** Whether the last PING, or the last loss of the connection, has been followed by a valid reply. */
        boolean replied;
    }

    /** One attempt to fail over. */
    static final class Attempt {
        long startedMs = -1;
        int selections;

        @Nullable
        Address selected;

        /** Whether the promotion command or FAILOVER has been sent. */
        boolean ordered;

        boolean paused;
        boolean refused;
    }

    /** The events of one group. */
    static final class Group {
        final Map<Address, Long> downSinceMs = new HashMap<>();
        Attempt attempt = new Attempt();
        boolean quorumMode;

        /** Whether the attempt was requested by an operator. */
        boolean requested;

        List<Address> targets = List.of();

        /** The logged reasons against every replica, while they apply. */
        @Nullable
        String blockedReasons;
    }

    private final SimSentinel sentinel;
    private final Map<String, Group> groups = new HashMap<>();
    private final Map<Address, Server> servers = new HashMap<>();
    /** The last content that the sentinel has tried to save. */
    private @Nullable Persisted written;

    SentinelTraffic(SimSentinel sentinel) {
        this.sentinel = sentinel;
    }

    Group group(String name) {
        return groups.computeIfAbsent(name, _ -> new Group());
    }

    Server server(Address address) {
        return servers.computeIfAbsent(address, _ -> new Server());
    }

    /** Returns the group's lines in the file, including those that are still being saved. */
    Persisted.Entry configuration(String group) {
        return entries(written == null ? sentinel.disk() : written, group)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the addresses that the sentinel names as the master, would name after a restart, or has selected. */
    Stream<Address> candidates(String group) {
        Stream<Address> named = Stream.concat(Stream.of(sentinel.disk()), Stream.ofNullable(written))
                .flatMap(file -> entries(file, group))
                .map(Persisted.Entry::address);
        return Stream.concat(named, Stream.ofNullable(group(group).attempt.selected));
    }

    private static Stream<Persisted.Entry> entries(Persisted file, String group) {
        return file.masters().stream().filter(entry -> entry.name().equals(group));
    }

    void received(Event event, List<Effect> effects) {
        long nowMs = sentinel.world.now();
        switch (event) {
            case Event.Started _ -> {
                groups.clear();
                servers.clear();
                written = null;
            }
            case Event.InfoArrived e -> {
                server(e.link().address()).info = e.info();
                server(e.link().address()).infoMs = nowMs;
            }
            case Event.Ponged e
            when e.link() instanceof LinkId.ToNode link
                    && (e.answer() == Event.Pong.PONG || e.answer() == Event.Pong.ALIVE) -> {
                server(link.address()).pongMs = nowMs;
                server(link.address()).replied = true;
            }
            case Event.LinkDown e when e.link() instanceof LinkId.ToNode link -> server(link.address()).replied = false;
            case Event.HandoverRefused e -> {
                Attempt attempt = group(e.link().master()).attempt;
                attempt.refused = !e.reason().contains("in progress");
                attempt.paused = false;
            }
            case Event.FailoverRequested e
            when effects.stream()
                    .anyMatch(effect ->
                            effect instanceof Effect.Reply reply && reply.outcome() instanceof Effect.Outcome.Ok) -> {
                group(e.name()).requested = true;
                group(e.name()).targets = e.targets();
            }
            case Event.QuorumChanged e -> group(e.master()).quorumMode = e.view() != null;
            default -> {}
        }
    }

    void sent(Effect effect) {
        switch (effect) {
            case Effect.Persist(Persisted file) -> written = file;
            case Effect.SendPing(LinkId.ToNode link) -> server(link.address()).replied = false;
            case Effect.PauseWrites e -> group(e.link().master()).attempt.paused = true;
            case Effect.Report report -> logged(report.type(), report.text());
            default -> {}
        }
    }

    /** The subject of an event: {@code master NAME IP PORT}, or {@code TYPE ID IP PORT @ NAME IP PORT}. */
    record Subject(String group, Address address, Address master) {
        static @Nullable Subject of(String text) {
            String[] words = text.split(" ");
            if (words.length >= 8 && words[4].equals("@")) {
                return new Subject(words[5], address(words, 2), address(words, 6));
            }
            return words[0].equals("master") && words.length >= 4 && !words[2].equals("ip")
                    ? new Subject(words[1], address(words, 2), address(words, 2))
                    : null;
        }

        private static Address address(String[] words, int at) {
            return Address.of(words[at], Integer.parseInt(words[at + 1]));
        }
    }

    private void logged(String type, String text) {
        Subject subject = Subject.of(text);
        if (subject == null) {
            return;
        }
        Group group = group(subject.group());
        switch (type) {
            case "+sdown" -> group.downSinceMs.put(subject.address(), sentinel.world.now());
            case "-sdown" -> group.downSinceMs.remove(subject.address());
            case "-odown" -> group.blockedReasons = null;
            case "+try-failover" -> {
                group.attempt = new Attempt();
                group.attempt.startedMs = sentinel.world.now();
                group.blockedReasons = null;
            }
            case "+selected-slave" -> {
                group.attempt.selected = subject.address();
                group.attempt.selections++;
            }
            case "+failover-state-select-slave" -> group.attempt.ordered = false;
            case "+failover-state-wait-promotion" -> group.attempt.ordered = true;
            case "+promoted-slave" -> group.attempt.ordered = false;
            case "+failover-end", "+config-update-from" -> {
                ended(group);
                group.downSinceMs.clear();
                group.blockedReasons = null;
            }
            case "-failover-abort-no-good-slave" -> {
                ended(group);
                group.blockedReasons = text.contains("#") ? text : null;
            }
            case "-monitor" -> groups.remove(subject.group());
            default -> {
                if (type.startsWith("-failover-abort")) {
                    ended(group);
                }
            }
        }
    }

    private static void ended(Group group) {
        group.attempt = new Attempt();
        group.requested = false;
        group.targets = List.of();
    }
}
