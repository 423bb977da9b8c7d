package dev.vedette.tools.transfer.destination;

import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.deployment.Retries;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.wire.rdb.ServerVersion;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The deployment that a transfer writes to. */
public final class TransferTarget {

    private final Side side;
    private final ImportMode importMode;
    private final PrintWriter out;
    private final MasterWatch watch;
    private final Changes changes = new Changes();
    private final Map<String, Long> keyedWrites = new ConcurrentHashMap<>();
    private final ServerEngine.UnusableData unusable = ServerEngine.get().newUnusableData();
    private volatile ServerVersion version = ServerVersion.VEDETTE;
    private volatile boolean allDatabases;
    private volatile Exclusions exclusions = new Exclusions(List.of());

    public TransferTarget(Side side, PrintWriter out) {
        this.side = side;
        this.out = out;
        watch = new MasterWatch(side, "the target");
        importMode = new ImportMode(this);
    }

    /** Finds the current masters. The first call refuses a replica and an unstable cluster; later ones wait out a failover. */
    public void locate() throws ToolException {
        if (!masters().isEmpty()) {
            watch.awaitSettled(out);
            return;
        }
        watch.discover(false);
        for (MasterWatch.Master master : watch.view().masters()) {
            ServerVersion own = versionOf(master);
            if (version.equals(ServerVersion.VEDETTE) || version.isAtLeast(own)) {
                version = own;
            }
        }
    }

    private static ServerVersion versionOf(MasterWatch.Master master) throws ToolException {
        InfoFields info = master.info();
        if (!info.text("vedette_version").isEmpty()) {
            return ServerVersion.VEDETTE;
        }
        String product = info.text("valkey_version").isEmpty() ? "redis" : "valkey";
        String name = product + "-" + info.text(product + "_version");
        ServerVersion parsed = ServerVersion.parse(name);
        if (parsed == null) {
            throw ToolException.refused(master.address() + " runs " + name + ", which is not supported as a target");
        }
        return parsed;
    }

    /** Extends a live copy from database 0 to all databases. */
    public void takeAllDatabases() {
        allDatabases = true;
    }

    public boolean takesAllDatabases() {
        return allDatabases;
    }

    /** Returns whether a live copy covers this database. */
    public boolean takes(long database) {
        return allDatabases || database == 0;
    }

    /** Omits keys from a live copy. */
    public void exclude(Exclusions keys) {
        exclusions = keys;
    }

    public Exclusions exclusions() {
        return exclusions;
    }

    public Side side() {
        return side;
    }

    public Changes changes() {
        return changes;
    }

    public MasterWatch watch() {
        return watch;
    }

    /** Returns the masters as last seen. Thread-safe. */
    public List<Member> masters() {
        return watch.members();
    }

    /** Returns the oldest version among the masters. */
    public ServerVersion version() {
        return version;
    }

    /** Returns how often the writers have sent each command that replaces or deletes keys, by lower-case name. Thread-safe. */
    public Map<String, Long> keyedWrites() {
        return keyedWrites;
    }

    /** Returns the data that Vedette cannot serve. Every writer adds to it. */
    public ServerEngine.UnusableData unusable() {
        return unusable;
    }

    public ImportMode importMode() {
        return importMode;
    }

    public Retries newRetries() {
        return new Retries(side, out);
    }

    /** Rewrites a snapshot in the target's format. Throws with the names of any keys that the target cannot hold. */
    public void convert(Path snapshot) throws ToolException {
        if (!version.equals(ServerVersion.VEDETTE)) {
            Conversion.rewrite(snapshot, snapshot, version);
        }
    }
}
