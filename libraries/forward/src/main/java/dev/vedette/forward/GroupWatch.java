package dev.vedette.forward;

import dev.vedette.client.Client;
import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the master to follow. Of a pair of groups, that is the master of the active one with the highest term: a group that has been replaced
 * claims to be active until it learns of that.
 */
final class GroupWatch {
    private static final List<List<String>> INFO = List.of(List.of("INFO", "replication"));

    private final Client client;
    private final ForwarderOptions options;
    private final Consumer<Endpoint> onSwitch;
    private final Runnable onEvent;
    private final List<Candidate> groups = new ArrayList<>();
    private @Nullable Endpoint chosen;

    private static final class Candidate {
        final MasterWatch watch;

        @Nullable
        QueryLink master;

        boolean asking;

        /** As its master has last reported them. The term is -1 until then. */
        long term = -1;

        boolean active;

        Candidate(Function<Candidate, MasterWatch> watchOf) {
            watch = watchOf.apply(this);
        }
    }

    GroupWatch(
            Client client, ForwarderOptions options, System.Logger log, Consumer<Endpoint> onSwitch, Runnable onEvent) {
        this.client = client;
        this.options = options;
        this.onSwitch = onSwitch;
        this.onEvent = onEvent;
        for (List<Endpoint> sentinels :
                options.isPair() ? List.of(options.sentinels(), options.otherGroup()) : List.of(options.sentinels())) {
            groups.add(new Candidate(group ->
                    new MasterWatch(client, options, sentinels, log, master -> named(group, master), onEvent)));
        }
    }

    private void named(Candidate group, Endpoint master) {
        if (!options.isPair()) {
            onSwitch.accept(master);
            return;
        }
        Optional.ofNullable(group.master).ifPresent(QueryLink::close);
        QueryLink link = new QueryLink(client, master, Logins.ofServers(options));
        link.onEnd(onEvent);
        group.master = link;
        group.asking = false;
        choose();
        ask(group);
    }

    private void ask(Candidate group) {
        QueryLink link = group.master;
        if (link == null || group.asking) {
            return;
        }
        group.asking = true;
        link.query(INFO).onComplete(result -> {
            group.asking &= !link.equals(group.master);
            InfoFields info = InfoFields.parse(
                    result.succeeded()
                            ? String.valueOf(result.result().getFirst().text())
                            : "");
            long term = info.number("site_term", 0);
            if (info.text("role").equals("master") && term >= group.term) {
                group.term = term;
                group.active = !info.text("site_role").equals("standby");
                choose();
            }
        });
    }

    private void choose() {
        long latest = groups.stream().mapToLong(group -> group.term).max().orElseThrow();
        groups.stream()
                .filter(group -> group.active && group.term == latest)
                .flatMap(group -> Stream.ofNullable(group.master))
                .map(QueryLink::endpoint)
                .findFirst()
                .filter(master -> !master.equals(chosen))
                .ifPresent(master -> {
                    chosen = master;
                    onSwitch.accept(master);
                });
    }

    void poll() {
        for (Candidate group : groups) {
            group.watch.poll();
            ask(group);
        }
    }

    /** Returns whether a change would be announced. No sentinel announces a promotion of the other group. */
    boolean isSettled() {
        return !options.isPair() && groups.getFirst().watch.isSettled();
    }

    /** Returns the last failure while all sentinels fail, or else an empty string. Thread-safe. */
    String problem() {
        return groups.stream().anyMatch(group -> group.watch.problem().isEmpty())
                ? ""
                : groups.getFirst().watch.problem();
    }
}
