package dev.vedette.tools.transfer.copy;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ProgressBar;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.Background;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.tools.transfer.destination.ClusterWriter;
import dev.vedette.tools.transfer.destination.Demands;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.topology.SlotSet;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;

/** The Copy step for RDB files. It starts over if the target loses acknowledged writes. */
public final class FileCopy {

    private static final int ATTEMPTS_MAX = 5;
    private static final long POLL_MILLIS = 20;

    private final TransferTarget target;
    private final PrintWriter out;
    private final AtomicLong keysSent = new AtomicLong();

    public FileCopy(TransferTarget target, PrintWriter out) {
        this.target = target;
        this.out = out;
    }

    /**
     * Writes files that are in the target's format.
     *
     * @param databases maps each database of the files to one of the target
     * @param libraries whether to load the function libraries too
     * @param preparation idempotent commands that every master runs first. They may include SELECT, and SCAN, which stands for deleting all keys one by one.
     */
    public void run(Demands files, IntUnaryOperator databases, boolean libraries, List<byte[][]> preparation)
            throws ToolException {
        try (ClusterWriter writer = new ClusterWriter(target)) {
            SnapshotLoad.LibrarySink librarySink = libraries ? writer::loadLibrary : _ -> {};
            Background.Task<Boolean> load = () -> {
                prepare(writer, preparation);
                for (BackupManifest.Part part : files.parts()) {
                    new SnapshotLoad(writer, part.slots(), databases, librarySink, _ -> keysSent.incrementAndGet())
                            .copy(part.file());
                }
                target.locate();
                writer.flush();
                return true;
            };
            for (int attempt = 1; ; attempt++) {
                try {
                    supervise(load, writer, files.keys());
                    return;
                } catch (ToolException failure) {
                    if (!writer.hasLostWrites() || attempt == ATTEMPTS_MAX) {
                        throw failure;
                    }
                    out.println("Starting over: " + failure.getMessage() + ".");
                }
            }
        }
    }

    /** Awaits each command, so that none runs in the wrong database after a refused SELECT or a new connection. */
    private static void prepare(ClusterWriter writer, List<byte[][]> commands) throws ToolException {
        writer.startOver();
        writer.select(0);
        for (byte[][] command : commands) {
            if (ByteText.of(command[0]).equalsIgnoreCase("SELECT")) {
                writer.select(Integer.parseInt(ByteText.of(command[1])));
            } else if (ByteText.of(command[0]).equals("SCAN")) {
                writer.clear(SlotSet.of(0, SlotSet.SLOTS - 1), keys -> keys);
            } else {
                writer.sendToAll(command, IndexCopy.ALREADY_REMOVED.asPredicate());
            }
        }
    }

    private void supervise(Background.Task<Boolean> load, ClusterWriter writer, long keys) throws ToolException {
        keysSent.set(0);
        ProgressBar bar = new ProgressBar(out);
        Background<Boolean> running = new Background<>(load);
        try {
            for (boolean done = false; !done; ) {
                target.side().nodes().pause(POLL_MILLIS);
                target.watch().poll();
                writer.supervise();
                done = running.isDone();
                long sent = keysSent.get();
                if (sent > 0) {
                    bar.show(sent, keys, sent + "/" + keys + " keys");
                }
            }
        } finally {
            running.cancel();
            bar.end();
        }
    }
}
