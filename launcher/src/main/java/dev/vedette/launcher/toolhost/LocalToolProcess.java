package dev.vedette.launcher.toolhost;

import dev.vedette.launcher.config.ClusterKeyFile;
import dev.vedette.launcher.log.NodeLog;
import dev.vedette.launcher.log.ProcessLog;
import dev.vedette.launcher.membership.ClusterFile;
import dev.vedette.launcher.membership.ClusterKeys;
import dev.vedette.launcher.membership.ClusterMember;
import dev.vedette.launcher.node.NodeVertx;
import dev.vedette.launcher.node.Signals;
import dev.vedette.launcher.system.DirectoryLock;
import dev.vedette.syntax.BytePath;
import dev.vedette.tools.host.ToolProcess;
import dev.vedette.wire.bus.NodeStatus;
import io.vertx.core.VertxOptions;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sets up a tool's process with the launcher's log, Vert.x options, signal handling and Hazelcast membership. */
public final class LocalToolProcess implements ToolProcess {

    /** Instantiated by the service loader. */
    public LocalToolProcess() {}

    @Override
    public System.Logger installLog(String name, String level) {
        NodeLog log = new NodeLog(name);
        log.setLevel(level);
        ProcessLog.install(log);
        return log;
    }

    @Override
    public VertxOptions vertxOptions() {
        return NodeVertx.options(1);
    }

    @Override
    public void onStopSignal(Consumer<String> handler) {
        Signals.handle(handler, "INT", "TERM", "HUP");
    }

    @Override
    public @Nullable Closeable lockDirectory(Path directory) {
        DirectoryLock lock = DirectoryLock.exclusive(directory);
        return lock == null ? null : lock::close;
    }

    @Override
    public Members join(MemberFiles files, System.Logger log) throws IOException {
        Map<ClusterKeyFile, String> keys = new EnumMap<>(ClusterKeyFile.class);
        BiConsumer<ClusterKeyFile, @Nullable Path> add = (which, path) -> {
            if (path != null) {
                keys.put(which, BytePath.text(path));
            }
        };
        add.accept(ClusterKeyFile.SECRET, files.secret());
        add.accept(ClusterKeyFile.CERTIFICATE, files.certificate());
        add.accept(ClusterKeyFile.KEY, files.key());
        add.accept(ClusterKeyFile.AUTHORITIES, files.authorities());
        ClusterFile file = ClusterFile.read(files.config()).with(ClusterKeys.read(keys, System.getenv()));
        try {
            return new Joined(ClusterMember.join(file, vertxOptions(), "", log)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join());
        } catch (CompletionException failure) {
            throw new IOException("cannot join the Hazelcast cluster: " + failure.getCause(), failure);
        }
    }

    private record Joined(ClusterMember self) implements Members {
        @Override
        public List<Members.Entry> list() {
            return self.hazelcast().getCluster().getMembers().stream()
                    .map(member -> new Members.Entry(
                            member.getAddress().getHost(),
                            Objects.requireNonNullElse(member.getAttribute(NodeStatus.MEMBER_ATTRIBUTE), "")))
                    .toList();
        }

        @Override
        public void close() {
            self.leave().otherwiseEmpty().await();
        }
    }
}
