package dev.vedette.sentinel;

import dev.vedette.net.HostPort;
import dev.vedette.sentinel.config.SentinelSettings;
import dev.vedette.sentinel.config.SentinelSettings.Master;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Persisted;
import dev.vedette.sentinel.decide.Rules;
import dev.vedette.sentinel.observe.HostResolver;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/** Converts between the config file's {@link SentinelSettings} and the state machine's {@link Persisted}. */
final class StateMapping {

    private StateMapping() {}

    /** Converts the file's settings to persisted state and resolves host names. An unresolvable name is kept as is. */
    static Future<Persisted> toPersisted(SentinelSettings settings, String myId, HostResolver hosts) {
        List<Future<Persisted.Entry>> entries = settings.masters().stream()
                .map(master -> toPersisted(master, hosts))
                .toList();
        return Future.all(new ArrayList<Future<?>>(entries))
                .map(done -> new Persisted(
                        myId,
                        settings.currentEpoch(),
                        entries.stream().map(Future::result).toList()));
    }

    private static Future<Persisted.Entry> toPersisted(Master master, HostResolver hosts) {
        Future<Address> address = hosts.locateOrKeep(master.host(), master.port());
        List<Future<Address>> replicas = master.knownReplicas().stream()
                .map(replica -> hosts.locateOrKeep(replica.host(), replica.port()))
                .toList();
        List<Future<Persisted.Known>> sentinels = master.knownSentinels().stream()
                .map(known -> hosts.locateOrKeep(
                                known.address().host(), known.address().port())
                        .map(found -> new Persisted.Known(known.runId(), found)))
                .toList();
        List<Future<?>> all = new ArrayList<>(replicas);
        all.addAll(sentinels);
        all.add(address);
        return Future.all(all)
                .map(done -> new Persisted.Entry(
                        master.name(),
                        master.options(),
                        address.result(),
                        master.configEpoch(),
                        master.leaderEpoch(),
                        replicas.stream().map(Future::result).toList(),
                        sentinels.stream().map(Future::result).toList()));
    }

    /** Converts persisted state to the settings to write to the file. */
    static SentinelSettings toSettings(SentinelSettings settings, Persisted persisted, Rules rules) {
        return settings.holding(
                persisted.myId(),
                persisted.currentEpoch(),
                persisted.masters().stream()
                        .map(entry -> toSettings(entry, rules))
                        .toList());
    }

    private static Master toSettings(Persisted.Entry entry, Rules rules) {
        return new Master(
                entry.name(),
                entry.address().shown(rules),
                entry.address().port(),
                entry.settings(),
                entry.configEpoch(),
                entry.leaderEpoch(),
                entry.replicas().stream()
                        .map(replica -> toSettings(replica, rules))
                        .toList(),
                entry.sentinels().stream()
                        .map(known ->
                                new SentinelSettings.KnownSentinel(toSettings(known.address(), rules), known.runId()))
                        .toList());
    }

    private static HostPort toSettings(Address address, Rules rules) {
        return new HostPort(address.shown(rules), address.port());
    }
}
