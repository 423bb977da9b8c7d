package dev.vedette.controller.simulation;

import dev.vedette.file.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullUnmarked;

/** A process's access to its machine's {@link Volume}. */
@NullUnmarked
record SimulatedDisk(SimulatedProcess process) implements Disk {
    private Map<Path, String> files() {
        return process.alive ? process.machine.volume.files : new HashMap<>();
    }

    void requireSpace() throws IOException {
        if (process.machine.disk == Machine.DiskState.FULL) {
            throw new IOException("No space left on device");
        }
    }

    @Override
    public String read(Path file) {
        return files().get(file);
    }

    @Override
    public void write(Path file, String text) throws IOException {
        files().put(file, text.substring(0, text.length() / 2));
        replace(file, text);
    }

    @Override
    public void replace(Path file, String text) throws IOException {
        requireSpace();
        if (process.alive && process.machine.disk == Machine.DiskState.TEARING) {
            process.machine.disk = Machine.DiskState.WORKING;
            process.machine.cutPower();
        }
        blockIfHung();
        files().put(file, text);
    }

    @Override
    public void delete(Path file) {
        if (files().remove(file) != null) {
            blockIfHung();
        }
    }

    /** A write on the event loop stops the whole process. */
    private void blockIfHung() {
        process.paused |= process.machine.disk == Machine.DiskState.HUNG;
    }

    @Override
    public void createDirectories(Path directory) {}

    @Override
    public String inode(Path file) {
        return "inode" + process.machine.volume.inodes;
    }

    @Override
    public String bootId() {
        return process.machine.host + "-" + process.machine.boots;
    }

    @Override
    public void inBackground(Task task, Consumer<String> done) {
        boolean hung = process.machine.disk == Machine.DiskState.HUNG;
        process.after(hung ? 200 : process.world.random.nextInt(1, 15) + process.machine.fsyncMs, () -> {
            if (process.machine.disk == Machine.DiskState.HUNG) {
                inBackground(task, done);
                return;
            }
            try {
                task.run();
                process.execute(() -> done.accept(null));
            } catch (IOException failure) {
                done.accept(failure.getMessage());
            }
        });
    }
}
