package dev.vedette.search.aggregate;

import dev.vedette.search.limits.SearchException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** One aggregation's share of the heap that all running aggregations of the process may use. Thread: the query's own. */
final class WorkingMemory implements AutoCloseable {

    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 4;
    private static final AtomicLong USED_BYTES = new AtomicLong();

    // Estimates of the objects' overhead.
    private static final int ROW_BYTES = 96;
    private static final int PROPERTY_BYTES = 48;
    private static final int VALUE_BYTES = 48;

    private long takenBytes;

    /** @throws SearchException if the limit is exceeded */
    void take(long bytes) {
        takenBytes += bytes;
        if (USED_BYTES.addAndGet(bytes) > BYTES_MAX) {
            throw new SearchException("OOM The rows of the running aggregations exceed a quarter of the heap ("
                    + (BYTES_MAX >> 20) + " MB); narrow the query or load fewer properties");
        }
    }

    static long rowBytes(Map<String, Object> row) {
        long bytes = ROW_BYTES;
        for (Map.Entry<String, Object> property : row.entrySet()) {
            bytes += propertyBytes(property.getKey(), property.getValue());
        }
        return bytes;
    }

    /** Counts shared names and values in full, because each occurrence takes that space in the reply. */
    static long propertyBytes(String name, Object value) {
        return PROPERTY_BYTES + name.length() + valueBytes(value);
    }

    static long valueBytes(Object value) {
        return VALUE_BYTES
                + switch (value) {
                    case String text -> text.length();
                    case List<?> list ->
                        list.stream().mapToLong(WorkingMemory::valueBytes).sum();
                    default -> 0L;
                };
    }

    @Override
    public void close() {
        USED_BYTES.addAndGet(-takenBytes);
        takenBytes = 0;
    }
}
