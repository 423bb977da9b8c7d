package dev.vedette.keyspace;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A value of an unsupported type, such as an array or a module type. It is kept as its RDB payload so that loading, saving and
 * replication preserve it. Commands reply with WRONGTYPE.
 */
public final class OpaqueValue extends Value {

    private static final int PAGE_BYTES = 1 << 20;
    private static final int OBJECT_BYTES = 128;

    private final String typeName;
    private final int rdbType;
    private final List<Blob> pages = new ArrayList<>(1);
    private long length;

    /** Creates a value with an empty payload. */
    public OpaqueValue(String typeName, int rdbType) {
        this.typeName = typeName.intern();
        this.rdbType = rdbType;
    }

    /** Extends the payload, the bytes that follow the key in an RDB file. Only for a value that is being loaded. */
    public void append(byte[] array, int offset, int count) {
        for (int done = 0; done < count; ) {
            int at = (int) (length % PAGE_BYTES);
            int step = Math.min(count - done, PAGE_BYTES - at);
            if (at == 0) {
                pages.add(memory().allocate(pages.isEmpty() ? step : PAGE_BYTES));
            } else if (pages.getLast().length() < at + step) {
                resizeLastPage(Math.min(2 * (at + step), PAGE_BYTES));
            }
            pages.getLast().write(at, array, offset + done, step);
            length += step;
            done += step;
        }
    }

    /**
     * Reads up to {@code count} bytes of the payload, and frees a page once its last byte is read. Only for a value that will
     * not be stored. Returns the number of bytes, or -1 at the end.
     */
    public int drain(long position, byte[] array, int offset, int count) {
        if (position == length) {
            return -1;
        }
        int page = (int) (position / PAGE_BYTES);
        int at = (int) (position % PAGE_BYTES);
        int step = Math.min(count, usedBytes(page) - at);
        pages.get(page).read(at, array, offset, step);
        if (at + step == usedBytes(page)) {
            pages.get(page).free();
        }
        return step;
    }

    @Override
    public void compact() {
        int last = pages.size() - 1;
        if (last >= 0 && pages.getLast().length() > usedBytes(last)) {
            resizeLastPage(usedBytes(last));
        }
    }

    private void resizeLastPage(int bytes) {
        pages.set(pages.size() - 1, pages.getLast().resized(bytes));
    }

    private int usedBytes(int page) {
        return (int) Math.min(PAGE_BYTES, length - (long) page * PAGE_BYTES);
    }

    /** Returns the name that TYPE reports on the server that created the value. */
    @Override
    public String typeName() {
        return typeName;
    }

    @Override
    public Set<ValueFeature> features(long nowMillis) {
        return switch (typeName) {
            case "array" -> Set.of(ValueFeature.ARRAY);
            case "vectorset" -> Set.of(ValueFeature.VECTOR_SET);
            default -> Set.of();
        };
    }

    /** Returns the RDB type byte. */
    public int rdbType() {
        return rdbType;
    }

    /** Returns the RDB payload in pieces; see {@link Blob#view}. */
    public List<MemorySegment> views() {
        return IntStream.range(0, pages.size())
                .mapToObj(page -> pages.get(page).view(0, usedBytes(page)))
                .toList();
    }

    /** Returns a copy of the RDB payload. */
    public byte[] payload() {
        byte[] payload = new byte[Math.toIntExact(length)];
        for (int page = 0; page < pages.size(); page++) {
            pages.get(page).read(0, payload, page * PAGE_BYTES, usedBytes(page));
        }
        return payload;
    }

    @Override
    public ValueType type() {
        return ValueType.MODULE;
    }

    @Override
    public String encoding() {
        return "unknown";
    }

    @Override
    public long size() {
        return 1;
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES + blobBytes();
    }

    @Override
    public OpaqueValue copy() {
        OpaqueValue copy = new OpaqueValue(typeName, rdbType);
        copy.allocateLike(this);
        pages.forEach(page -> copy.pages.add(copy.memory().copyOf(page, page.length())));
        copy.length = length;
        return copy;
    }

    @Override
    public OpaqueValue successor() {
        OpaqueValue next = new OpaqueValue(typeName, rdbType);
        next.inheritMemory(this);
        next.pages.addAll(pages);
        next.length = length;
        return next;
    }

    @Override
    public void digest(ValueDigest digest) {
        digest.beginOrdered(length);
        for (int page = 0; page < pages.size(); page++) {
            digest.part(pages.get(page), 0, usedBytes(page));
        }
        digest.endOrdered();
    }
}
