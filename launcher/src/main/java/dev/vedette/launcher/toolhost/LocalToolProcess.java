package dev.vedette.launcher.toolhost;

import dev.vedette.membership.HazelcastFile;
import dev.vedette.membership.HazelcastMember;
import dev.vedette.membership.MemberKeyFile;
import dev.vedette.membership.MemberKeys;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.Signals;
import dev.vedette.process.log.ProcessLog;
import dev.vedette.process.log.ServerLog;
import dev.vedette.process.system.DirectoryLock;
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
        ServerLog log = new ServerLog(name);
        log.setLevel(level);
        ProcessLog.install(log);
        return log;
    }

    @Override
    public VertxOptions vertxOptions() {
        return ProcessVertx.options(1);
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
        Map<MemberKeyFile, String> keys = new EnumMap<>(MemberKeyFile.class);
        BiConsumer<MemberKeyFile, @Nullable Path> add = (which, path) -> {
            if (path != null) {
                keys.put(which, BytePath.text(path));
            }
        };
        add.accept(MemberKeyFile.SECRET, files.secret());
        add.accept(MemberKeyFile.CERTIFICATE, files.certificate());
        add.accept(MemberKeyFile.KEY, files.key());
        add.accept(MemberKeyFile.AUTHORITIES, files.authorities());
        HazelcastFile file = HazelcastFile.read(files.config()).with(MemberKeys.read(keys, System.getenv()));
        try {
            return new Joined(HazelcastMember.join(file, vertxOptions(), "", log)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join());
        } catch (CompletionException failure) {
            throw new IOException("cannot join the Hazelcast cluster: " + failure.getCause(), failure);
        }
    }

    private record Joined(HazelcastMember self) implements Members {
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
