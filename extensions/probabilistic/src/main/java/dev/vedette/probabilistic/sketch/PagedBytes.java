package dev.vedette.probabilistic.sketch;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An array in copy-on-write pages, one {@link Blob} each. A page that has never been written is only reserved: it counts
 * towards the memory limits, but is not allocated. Setting a number to its present value allocates and copies nothing.
 */
final class PagedBytes implements SketchBytes {

    /** Digests are computed page by page, so another size would make them differ between versions. */
    private static final int PAGE_SHIFT = 14;

    static final int PAGE_BYTES = 1 << PAGE_SHIFT;
    private static final int IN_PAGE = PAGE_BYTES - 1;
    private static final int OBJECT_BYTES = 96;
    private static final byte[] ZEROS = new byte[PAGE_BYTES];

    private final ValueMemory memory;
    private final int length;
    private final @Nullable Blob[] pages;

    /** Creates an array of zeros. */
    PagedBytes(ValueMemory memory, int length) {
        this(memory, length, new Blob[Math.ceilDiv(length, PAGE_BYTES)]);
        memory.reserve(length);
    }

    private PagedBytes(ValueMemory memory, int length, @Nullable Blob[] pages) {
        this.memory = memory;
        this.length = length;
        this.pages = pages;
    }

    static long trackedBytes(long length) {
        return OBJECT_BYTES + length + Math.ceilDiv(length, PAGE_BYTES) * Blob.OVERHEAD_BYTES;
    }

    @Override
    public long memoryBytes() {
        return trackedBytes(length);
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public byte get(int at) {
        Blob page = pageAt(at);
        return page == null ? 0 : page.get(at & IN_PAGE);
    }

    @Override
    public void set(int at, byte value) {
        Blob page = pageAt(at);
        if (page != null && !page.isFrozen()) {
            page.set(at & IN_PAGE, value);
        } else if (get(at) != value) {
            writablePageAt(at).set(at & IN_PAGE, value);
        }
    }

    @Override
    public long word(int index) {
        int at = index * Integer.BYTES;
        Blob page = pageAt(at);
        return page == null ? 0 : Integer.toUnsignedLong(page.getInt(at & IN_PAGE));
    }

    @Override
    public void setWord(int index, long value) {
        int at = index * Integer.BYTES;
        Blob page = pageAt(at);
        if (page != null && !page.isFrozen()) {
            page.setInt(at & IN_PAGE, (int) value);
        } else if ((int) word(index) != (int) value) {
            writablePageAt(at).setInt(at & IN_PAGE, (int) value);
        }
    }

    @Override
    public long longWord(int index) {
        int at = index * Long.BYTES;
        Blob page = pageAt(at);
        return page == null ? 0 : page.getLong(at & IN_PAGE);
    }

    @Override
    public void setLongWord(int index, long value) {
        int at = index * Long.BYTES;
        if (longWord(index) != value) {
            writablePageAt(at).setLong(at & IN_PAGE, value);
        }
    }

    @Override
    public int lastIndexOfWord(int value, int end) {
        for (int last = (end - 1) * Integer.BYTES; last >= 0; last = (last & ~IN_PAGE) - Integer.BYTES) {
            Blob page = pageAt(last);
            if (page == null && value == 0) {
                return last / Integer.BYTES;
            }
            for (int at = last & IN_PAGE; page != null && at >= 0; at -= Integer.BYTES) {
                if (page.getInt(at) == value) {
                    return ((last & ~IN_PAGE) + at) / Integer.BYTES;
                }
            }
        }
        return -1;
    }

    @Override
    public int nextNonZero(int from) {
        for (int index = from >>> PAGE_SHIFT, at = from & IN_PAGE; index < pages.length; index++, at = 0) {
            Blob page = pages[index];
            if (page == null) {
                continue;
            }
            while (at <= page.length() - Long.BYTES && page.getLong(at) == 0) {
                at += Long.BYTES;
            }
            for (; at < page.length(); at++) {
                if (page.get(at) != 0) {
                    return (index << PAGE_SHIFT) + at;
                }
            }
        }
        return length;
    }

    @Override
    public byte[] range(int from, int count) {
        byte[] bytes = new byte[count];
        for (int done = 0; done < count; ) {
            int at = from + done;
            int step = Math.min(count - done, PAGE_BYTES - (at & IN_PAGE));
            Blob page = pageAt(at);
            if (page != null) {
                page.read(at & IN_PAGE, bytes, done, step);
            }
            done += step;
        }
        return bytes;
    }

    @Override
    public void put(int to, byte[] source, int offset, int count) {
        for (int done = 0; done < count; ) {
            int at = to + done;
            int step = Math.min(count - done, PAGE_BYTES - (at & IN_PAGE));
            if (pageAt(at) != null || !Arrays.equals(ZEROS, 0, step, source, offset + done, offset + done + step)) {
                writablePageAt(at).write(at & IN_PAGE, source, offset + done, step);
            }
            done += step;
        }
    }

    @Override
    public void moveUp(int from, int to, int count) {
        for (int left = count; left > 0; ) {
            int step = Math.min(left, 1 + Math.min((from + left - 1) & IN_PAGE, (to + left - 1) & IN_PAGE));
            left -= step;
            // The target comes first, because making it writable may replace the source page.
            Blob target = writablePageAt(to + left);
            Blob source = pageAt(from + left);
            if (source == null) {
                target.clear((to + left) & IN_PAGE, step);
            } else {
                target.write((to + left) & IN_PAGE, source, (from + left) & IN_PAGE, step);
            }
        }
    }

    @Override
    public SketchBytes copyFor(SketchValue owner) {
        PagedBytes copy = new PagedBytes(owner.allocator(), length, pages.clone());
        if (copy.memory != memory) {
            for (int index = 0; index < pages.length; index++) {
                Blob page = pages[index];
                if (page == null) {
                    copy.memory.reserve(pageLength(index));
                } else {
                    copy.pages[index] = copy.memory.copyOf(page, page.length());
                }
            }
        }
        return copy;
    }

    @Override
    public void free() {
        for (int index = 0; index < pages.length; index++) {
            Blob page = pages[index];
            if (page == null) {
                memory.reserve(-pageLength(index));
            } else {
                page.free();
            }
        }
    }

    @Override
    public void digest(ValueDigest digest) {
        for (int index = 0; index < pages.length; index++) {
            Blob page = pages[index];
            if (page == null) {
                digest.ordered(ZEROS, 0, pageLength(index));
            } else {
                digest.ordered(page, 0, pageLength(index));
            }
        }
    }

    @Override
    public void write(ModuleWriter out) throws IOException {
        out.string(length, sink -> {
            for (int index = 0; index < pages.length; index++) {
                Blob page = pages[index];
                if (page == null) {
                    sink.write(ZEROS, 0, pageLength(index));
                } else {
                    sink.write(page.view(0, pageLength(index)));
                }
            }
        });
    }

    private @Nullable Blob pageAt(int at) {
        return pages[at >>> PAGE_SHIFT];
    }

    private Blob writablePageAt(int at) {
        int index = at >>> PAGE_SHIFT;
        Blob page = pages[index];
        if (page == null) {
            page = memory.allocate(pageLength(index));
            memory.reserve(-page.length());
            pages[index] = page;
        } else if (page.isFrozen()) {
            page = page.writable();
            pages[index] = page;
        }
        return page;
    }

    private int pageLength(int index) {
        return Math.min(PAGE_BYTES, length - (index << PAGE_SHIFT));
    }
}
