package dev.vedette.store.platform.thread;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * A lock-free single-producer, single-consumer queue of records. The writer publishes a whole batch with one volatile
 * write.
 *
 * <pre>
 *   page:    record record record ... END_OF_PAGE   ->  next page
 *   record:  kind(4) subject(4) length(4) payload(length)
 * </pre>
 *
 * <p>Records are bytes in recycled pages, so they cause no allocation and no GC write barriers. A record that needs an
 * object has it {@linkplain Writer#attach attached}. The queue is unbounded; the writer must apply backpressure based
 * on {@link Writer#backlogBytes}.
 */
public final class Mailbox {

    /** The maximum payload size for {@link Writer#reserve}. */
    public static final int PAYLOAD_BYTES_MAX = 96 * 1024;

    static final int PAGE_BYTES = 128 * 1024;

    private static final int HEADER_BYTES = 12;
    private static final int END_OF_PAGE = -1;
    private static final int SPARE_PAGES_MAX = 4;
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());

    private static final class Page {
        final byte[] bytes = new byte[PAGE_BYTES];

        @Nullable
        Page next;
    }

    /** State shared by both threads. Positions count bytes since creation, including the unused ends of pages. */
    private static final class Shared {
        final Queue<Page> spare = new ConcurrentLinkedQueue<>();
        final Queue<Object> attachments = new ConcurrentLinkedQueue<>();
        volatile long published;
        volatile long consumed;
    }

    private Mailbox() {}

    /** The two ends of a mailbox, one for each thread. */
    public record Ends(Writer writer, Reader reader) {}

    /** Creates an empty mailbox. */
    public static Ends open() {
        Shared shared = new Shared();
        Page first = new Page();
        return new Ends(new Writer(shared, first), new Reader(shared, first));
    }

    /** The producer's end. */
    public static final class Writer {
        private final Shared shared;
        private Page page;
        private long pageStart;
        private int at;

        private Writer(Shared shared, Page page) {
            this.shared = shared;
            this.page = page;
        }

        /** Reserves space for a payload of at least {@code length} bytes and returns its offset in {@link #array}. */
        public int reserve(int length) {
            if (at + HEADER_BYTES + length > limit()) {
                turnPage(length);
            }
            return at + HEADER_BYTES;
        }

        private void turnPage(int length) {
            if (length > PAYLOAD_BYTES_MAX) {
                throw new IllegalArgumentException("payload too large: " + length + " bytes");
            }
            Page next = Objects.requireNonNullElseGet(shared.spare.poll(), Page::new);
            INTS.set(page.bytes, at, END_OF_PAGE);
            page.next = next;
            page = next;
            pageStart += PAGE_BYTES;
            at = 0;
        }

        /** Returns the array that holds the reserved payload. */
        public byte[] array() {
            return page.bytes;
        }

        /** Returns the offset in {@link #array} up to which the reserved payload may extend. */
        public int limit() {
            return PAGE_BYTES - Integer.BYTES;
        }

        /** Completes the reserved record; {@code kind} must not be negative. */
        public void commit(int kind, int subject, int length) {
            byte[] bytes = page.bytes;
            INTS.set(bytes, at, kind);
            INTS.set(bytes, at + 4, subject);
            INTS.set(bytes, at + 8, length);
            at += HEADER_BYTES + length;
        }

        /** Adds a record without a payload. */
        public void add(int kind, int subject) {
            reserve(0);
            commit(kind, subject, 0);
        }

        /** Adds a record with an object, which the reader must {@linkplain Reader#detach detach}. */
        public void attach(int kind, int subject, Object attachment) {
            reserve(0);
            shared.attachments.add(attachment);
            commit(kind, subject, 0);
        }

        /** Returns the position just past the last record. */
        public long position() {
            return pageStart + at;
        }

        /** Makes the records up to a {@link #position} visible to the reader. Returns false if they already were. */
        public boolean publish(long position) {
            if (position <= shared.published) {
                return false;
            }
            shared.published = position;
            return true;
        }

        /**
         * Returns the bytes published but not yet read. While the reader is active, this may be up to one page too
         * high.
         */
        public long backlogBytes() {
            return shared.published - shared.consumed;
        }
    }

    /** The consumer's end: a cursor whose current record is valid until it advances. */
    public static final class Reader {
        private final Shared shared;
        private Page page;
        private long pageStart;
        private int at;
        private int nextAt;
        private long batchEnd;

        private Reader(Shared shared, Page page) {
            this.shared = shared;
            this.page = page;
        }

        /** Returns whether there are unread published records. */
        public boolean hasMail() {
            return shared.published > pageStart + nextAt;
        }

        /** Starts a batch of all records published so far. */
        public void beginBatch() {
            batchEnd = shared.published;
        }

        /** Advances to the next record. Returns false at the end of the batch. */
        public boolean next() {
            while (pageStart + nextAt < batchEnd) {
                at = nextAt;
                if (kind() != END_OF_PAGE) {
                    nextAt = offset() + length();
                    return true;
                }
                turnPage();
            }
            shared.consumed = batchEnd;
            return false;
        }

        private void turnPage() {
            Page done = page;
            page = Objects.requireNonNull(done.next);
            pageStart += PAGE_BYTES;
            nextAt = 0;
            done.next = null;
            shared.consumed = pageStart;
            if (shared.spare.size() < SPARE_PAGES_MAX) {
                shared.spare.add(done);
            }
        }

        /**
         * Finds upcoming records of the given kind, from the current record to the end of the batch or page, without
         * advancing.
         *
         * @param offsets receives the offsets of their payloads in {@link #array}
         * @return the number of records found
         */
        public int peek(int kind, int[] offsets) {
            byte[] bytes = page.bytes;
            int count = 0;
            int ahead = at;
            while (count < offsets.length && pageStart + ahead < batchEnd) {
                int found = (int) INTS.get(bytes, ahead);
                if (found == END_OF_PAGE) {
                    break;
                }
                if (found == kind) {
                    offsets[count++] = ahead + HEADER_BYTES;
                }
                ahead += HEADER_BYTES + (int) INTS.get(bytes, ahead + 8);
            }
            return count;
        }

        public int kind() {
            return (int) INTS.get(page.bytes, at);
        }

        public int subject() {
            return (int) INTS.get(page.bytes, at + 4);
        }

        /** Returns the array that holds the payload at {@link #offset}, for {@link #length} bytes. */
        public byte[] array() {
            return page.bytes;
        }

        public int offset() {
            return at + HEADER_BYTES;
        }

        public int length() {
            return (int) INTS.get(page.bytes, at + 8);
        }

        /** Returns the current record's attachment. Must be called exactly once for each record that has one. */
        public <T> T detach(Class<T> type) {
            return type.cast(shared.attachments.remove());
        }
    }
}
