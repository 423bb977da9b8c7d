package dev.vedette.tools.archive;

import dev.vedette.archive.Archive;
import dev.vedette.archive.GroupHistory;
import dev.vedette.archive.Location;
import dev.vedette.archive.ObjectStore;
import dev.vedette.archive.Part;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.datafile.Timeline;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The groups in the target of a continuous backup, with the listings of their files. */
public record OpenArchive(String address, ObjectStore store, Map<String, GroupHistory> groups)
        implements AutoCloseable {
    private static final int DOWNLOADS_AT_ONCE = 8;
    private static final long ARRIVAL_SECONDS = 15;

    /** Returns null if the argument names a file or a directory that is not such a target. */
    public static @Nullable OpenArchive of(String argument) throws ToolException {
        Location location;
        try {
            location = Location.parse(argument);
        } catch (IllegalArgumentException invalid) {
            throw ToolException.usage(String.valueOf(invalid.getMessage()));
        }
        if (location instanceof Location.Directory(Path path) && !(Files.isDirectory(path) && Files.isReadable(path))) {
            return null;
        }
        try {
            ObjectStore store = location.open();
            Map<String, GroupHistory> groups = new TreeMap<>();
            for (String id : Archive.groupsIn(store)) {
                groups.put(id, new Archive(store, id).history());
            }
            if (groups.isEmpty() && location instanceof Location.Bucket) {
                throw ToolException.failed(argument + " has no continuous backup");
            }
            return groups.isEmpty() ? null : new OpenArchive(argument, store, groups);
        } catch (IOException failure) {
            throw ToolException.failed("cannot list " + argument, failure);
        }
    }

    /** Like {@link #of}, but waits for a second that has only just passed, because the archive is a few seconds behind its group. */
    public static @Nullable OpenArchive reaching(String argument, long second) throws ToolException {
        OpenArchive archive = of(argument);
        while (archive != null && archive.endsBefore(second) && isRecent(second)) {
            archive.close();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
            archive = of(argument);
        }
        return archive;
    }

    private static boolean isRecent(long second) {
        long now = Instant.now().getEpochSecond();
        return now - ARRIVAL_SECONDS <= second && second <= now;
    }

    private boolean endsBefore(long second) {
        return groups.values().stream()
                .flatMap(group -> group.restorable().stream())
                .allMatch(range -> range.last() < second);
    }

    /** Prints each group's restorable times, with the gaps between them and the flushes. */
    public void list(PrintWriter out) {
        groups.forEach((id, history) -> {
            out.println("Group " + id);
            List<GroupHistory.Range> ranges = history.restorable();
            List<Long> flushes = history.flushes();
            for (int i = 0; i < ranges.size(); i++) {
                GroupHistory.Range range = ranges.get(i);
                if (i > 0) {
                    out.println("  Gap        "
                            + describe(new GroupHistory.Range(ranges.get(i - 1).last() + 1, range.first() - 1)));
                }
                out.println("  Restorable " + describe(range));
                flushes.stream()
                        .filter(range::contains)
                        .forEach(second -> out.println("    Flush at " + Timeline.format(second)));
            }
            if (ranges.isEmpty()) {
                out.println("  No restorable time");
            } else if (!missingParts(id, ranges.getLast().last()).isEmpty()) {
                out.println("  Later times lack a file");
            }
        });
    }

    static String describe(GroupHistory.Range range) {
        return "from " + Timeline.format(range.first()) + " to " + Timeline.format(range.last());
    }

    /** Returns a sentence for each segment from after this second whose predecessor is gone. */
    List<String> missingParts(String groupId, long second) {
        Archive archive = new Archive(store, groupId);
        List<String> missing = new ArrayList<>();
        Objects.requireNonNull(groups.get(groupId))
                .shards()
                .forEach((shardId, shard) -> shard.orphans().stream()
                        .filter(segment -> segment.since() > second)
                        .forEach(segment -> missing.add("the segment that ends at offset " + segment.from() + " and at "
                                + Timeline.format(segment.since()) + " is missing, before "
                                + archive.nameOf(shardId, segment))));
        return missing;
    }

    /** Runs a task for each part, several at once. */
    static <P extends Part> void inParallel(List<P> parts, Download<P> task) throws IOException {
        AtomicBoolean failed = new AtomicBoolean();
        try (ExecutorService threads = Executors.newFixedThreadPool(DOWNLOADS_AT_ONCE)) {
            List<Future<Part>> results = threads.invokeAll(parts.stream()
                    .<Callable<Part>>map(part -> () -> {
                        // After one failure, the others would each wait for their own.
                        if (!failed.get()) {
                            try {
                                task.run(part);
                            } catch (IOException failure) {
                                failed.set(true);
                                throw failure;
                            }
                        }
                        return part;
                    })
                    .toList());
            for (Future<Part> result : results) {
                result.get();
            }
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof IOException cause ? cause : new IOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    @FunctionalInterface
    interface Download<P> {
        void run(P part) throws IOException;
    }

    @Override
    public void close() {
        store.close();
    }
}
