package dev.vedette.store.state.extension;

import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.store.extension.KeyContent;
import dev.vedette.store.extension.KeyView;
import dev.vedette.store.state.session.ByteKey;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The open {@link KeyView}s of a database, in a list ordered by age.
 *
 * <p>Invariant: a view holds the old content of the keys that changed after it was opened and before the next view was. So a
 * write stores one pre-image, however many views are open, and a read takes the first one from its own view onwards.
 */
final class KeyViews {

    /** The heap size of a pre-image's pin and map entry. */
    private static final int OVERHEAD_BYTES = 200;

    /** Views may keep this much even on a full server, so that deletions do not fail queries at once. */
    private static final long ALLOWED_BYTES_MIN = 1 << 20;

    private record PreImage(@Nullable KeyContent content, ValueMemory.@Nullable Pin pin, long bytes) {}

    private final Database database;
    private final HostServices services;
    private final Runnable onLastClosed;
    private @Nullable View newest;
    private long bytes;
    private long allowedBytes;
    private int wideViews;

    KeyViews(Database database, HostServices services, Runnable onLastClosed) {
        this.database = database;
        this.services = services;
        this.onLastClosed = onLastClosed;
    }

    boolean isEmpty() {
        return newest == null;
    }

    /** Returns an upper bound of the memory that old content occupies. A pinned value counts in full. */
    long bytes() {
        return bytes;
    }

    /** Marks the open views as needing all keys, because they may read keys that are no longer watched. */
    void widen() {
        for (View view = newest; view != null && !view.wide; view = view.older) {
            view.wide = true;
            wideViews++;
        }
    }

    boolean hasWideViews() {
        return wideViews > 0;
    }

    KeyView open() {
        View view = new View();
        view.older = newest;
        if (newest != null) {
            newest.newer = view;
        }
        newest = view;
        measureAllowance();
        return view;
    }

    /** Allows old content to use half of the free memory. Measuring is not safe while a key is being changed. */
    void measureAllowance() {
        if (newest != null) {
            allowedBytes =
                    Math.max(ALLOWED_BYTES_MIN, (bytes + services.freeBytes().getAsLong()) / 2);
        }
    }

    /** Returns the current content of a key. */
    @Nullable
    KeyContent readCurrent(byte[] key) {
        Object entry = database.peekRaw(key, 0, key.length);
        Value value = entry == null ? null : Entries.value(entry);
        return entry == null || value == null ? null : services.contents().contentOf(value, Entries.expireAt(entry));
    }

    /** Keeps the content of a key that is about to change. The entry is null if the key holds no document. */
    void preserve(ByteKey key, @Nullable Object entry) {
        View view = newest;
        if (view == null || view.preImages.containsKey(key)) {
            return;
        }
        long size = OVERHEAD_BYTES + key.heldBytes();
        Value value = entry == null ? null : Entries.pinnableValue(entry);
        PreImage image = entry == null || value == null
                ? new PreImage(null, null, size)
                : new PreImage(
                        services.contents().contentOf(value, Entries.expireAt(entry)),
                        value.pin(),
                        size + value.memoryBytes());
        view.preImages.put(key, image);
        bytes += image.bytes;
        if (bytes > allowedBytes) {
            invalidateAll();
        }
    }

    void invalidateAll() {
        // Oldest first, so that no view inherits pre-images.
        View view = newest;
        while (view != null && view.older != null) {
            view = view.older;
        }
        while (view != null) {
            View next = view.newer;
            view.close();
            view = next;
        }
    }

    private void free(PreImage image) {
        bytes -= image.bytes;
        if (image.pin != null) {
            image.pin.close();
        }
    }

    private final class View implements KeyView {

        private Map<ByteKey, PreImage> preImages = new HashMap<>();
        private @Nullable View older;
        private @Nullable View newer;
        private boolean valid = true;
        private boolean wide;

        @Override
        public boolean isValid() {
            return valid;
        }

        @Override
        public @Nullable KeyContent read(byte[] key) {
            if (!valid) {
                throw new IllegalStateException("the view is closed or invalid");
            }
            if (bytes > 0) {
                ByteKey name = new ByteKey(key);
                for (View view = this; view != null; view = view.newer) {
                    PreImage image = view.preImages.get(name);
                    if (image != null) {
                        return image.content;
                    }
                }
            }
            return readCurrent(key);
        }

        @Override
        public void close() {
            if (!valid) {
                return;
            }
            valid = false;
            wideViews -= wide ? 1 : 0;
            View heir = older;
            preImages.forEach((key, image) -> {
                if (heir == null || heir.preImages.putIfAbsent(key, image) != null) {
                    free(image);
                }
            });
            preImages = Map.of();
            unlink();
            if (newest == null) {
                onLastClosed.run();
            }
        }

        private void unlink() {
            if (older != null) {
                older.newer = newer;
            }
            if (newer != null) {
                newer.older = older;
            } else {
                newest = older;
            }
            older = null;
            newer = null;
        }
    }
}
