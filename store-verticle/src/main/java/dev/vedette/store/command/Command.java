package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandSpec;
import dev.vedette.commands.KeyPositions;
import dev.vedette.commands.SharedCommand;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ModuleCommand;
import dev.vedette.store.state.session.Session;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * One command of the store: its declaration, its handler and its statistics.
 *
 * <p>Each command family builds its declarations with {@link #command} when its class is loaded. A {@code CommandTable}
 * copies them so that each node has its own statistics.
 */
@ApiStatus.Internal
public final class Command extends CommandSpec<Command> {

    /** Executes a command: reads the {@link Call}'s arguments, updates the database and writes exactly one reply. */
    @FunctionalInterface
    public interface Handler {
        void run(Call call);
    }

    private @Nullable Handler handler;

    /** Counters for INFO commandstats; owned by the event loop of the node whose table holds this command. */
    public final Stats stats = new Stats();

    /** Call counts and durations of one command. */
    public static final class Stats {
        private long calls;
        private long microseconds;
        private long rejected;
        private long failed;
        private @Nullable LatencyHistogram latency;

        /** The counts since the last reset. */
        public record Totals(long calls, long microseconds, long rejected, long failed) {}

        void called() {
            calls++;
        }

        void failed() {
            failed++;
        }

        public void rejected() {
            rejected++;
        }

        /** As in Redis, the command counts as rejected instead of as a call. */
        void rejectedWhileBlocked() {
            calls = Math.max(0, calls - 1);
            rejected++;
        }

        void took(long nanos, boolean tracksLatency) {
            microseconds += nanos / 1000;
            if (tracksLatency) {
                if (latency == null) {
                    latency = new LatencyHistogram();
                }
                latency.record(nanos);
            }
        }

        public Totals totals() {
            return new Totals(calls, microseconds, rejected, failed);
        }

        /** Returns the latency distribution, or null until a call has been tracked. */
        public @Nullable LatencyHistogram latency() {
            return latency;
        }

        /** Resets the statistics (CONFIG RESETSTAT). */
        public void reset() {
            latency = null;
            calls = 0;
            microseconds = 0;
            rejected = 0;
            failed = 0;
        }
    }

    private Command(String name, String summary, @Nullable Handler handler) {
        super(name, summary);
        this.handler = handler;
    }

    /** Starts a declaration, with a lower-case name and a one-sentence summary. */
    public static Command command(String name, String summary) {
        return new Command(name, summary, null);
    }

    /** Adapts a command that the sentinel also serves. {@code client} gives its handler a view of the caller. */
    public static <S> Command of(SharedCommand<S> declared, Function<Call, S> client) {
        return declared.convert(shared -> {
            SharedCommand.Handler<S> code = shared.handler();
            return new Command(
                    shared.name(),
                    shared.summary(),
                    code == null ? null : call -> call.out().write(code.run(client.apply(call), call.args())));
        });
    }

    /** Adapts a command of an extension. */
    public static Command of(ModuleCommand declared) {
        return declared.convert(each -> {
            Consumer<ModuleCall> code = each.handler();
            return new Command(each.name(), each.summary(), code == null ? null : code::accept);
        });
    }

    /** Sets the handler. */
    public Command runs(Handler code) {
        handler = code;
        return this;
    }

    /** Returns the handler, or null for a pure container of subcommands. */
    public @Nullable Handler handler() {
        return handler;
    }

    /** Returns whether the client's open transaction queues this command. */
    boolean isQueuedBy(Session session) {
        return session.inTransaction() && !has(CommandFlag.NOT_QUEUED);
    }

    /** Returns the key arguments, or null if the command takes none or the arguments are invalid. */
    @Nullable
    List<KeyPositions.Key> keysIn(Args args) {
        return KeyPositions.has(this) ? KeyPositions.of(this, args) : null;
    }

    @Override
    protected Command blankCopy() {
        return new Command(name(), summary(), handler);
    }
}
