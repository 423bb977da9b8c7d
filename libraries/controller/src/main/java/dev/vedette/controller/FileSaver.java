package dev.vedette.controller;

import dev.vedette.file.ConfigurationFile;
import dev.vedette.file.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps one file up to date in the background. Writes run one at a time, are coalesced, and are repeated after a failure. */
public final class FileSaver {
    private static final long RETRY_MS = 1000;

    private final Platform platform;
    private final Supplier<String> description;
    private final Supplier<Disk.Task> nextWrite;
    private List<Consumer<@Nullable String>> waiting = new ArrayList<>();
    private Runnable cancelRetry = () -> {};
    private boolean writing;
    private @Nullable String error;
    private long capturedVersion;
    /** Guarded by this object's lock, which is held during each write. */
    private long writtenVersion;

    /** @param nextWrite captures the current contents on the event loop, and returns the task that writes them */
    public FileSaver(Platform platform, Supplier<String> description, Supplier<Disk.Task> nextWrite) {
        this.platform = platform;
        this.description = description;
        this.nextWrite = nextWrite;
    }

    /** Returns why the last write failed, or null. */
    public @Nullable String error() {
        return error;
    }

    /** Writes the current contents. {@code done} receives null once they are fsynced, or else the error. */
    public void save(Consumer<@Nullable String> done) {
        waiting.add(done);
        write();
    }

    /** Like the overload above, but needs no more memory however often it is called while the disk hangs. */
    public void save() {
        if (waiting.isEmpty()) {
            save(_ -> {});
        }
    }

    /** Writes the current contents on the caller's thread, unless they are saved already. Logs a failure. */
    public void flush() {
        if (writing || error != null) {
            try {
                capture().run();
            } catch (IOException e) {
                platform.warn("Can't write " + description.get() + ": " + ConfigurationFile.reason(e));
            }
        }
    }

    /** Returns a task that writes the current contents, unless newer ones have been written by then. */
    private Disk.Task capture() {
        Disk.Task task = nextWrite.get();
        long version = ++capturedVersion;
        return () -> {
            synchronized (this) {
                if (version > writtenVersion) {
                    task.run();
                    writtenVersion = version;
                }
            }
        };
    }

    private void write() {
        if (writing || waiting.isEmpty()) {
            return;
        }
        List<Consumer<@Nullable String>> covered = waiting;
        waiting = new ArrayList<>();
        writing = true;
        cancelRetry.run();
        platform.disk().inBackground(capture(), reason -> {
            String failure = reason == null ? null : "Can't write " + description.get() + ": " + reason;
            if (failure != null && error == null) {
                platform.warn(failure + ". Retrying every second.");
            }
            error = failure;
            cancelRetry = failure == null ? () -> {} : platform.clock().after(RETRY_MS, this::save);
            covered.forEach(done -> done.accept(failure));
            writing = false;
            write();
        });
    }
}
