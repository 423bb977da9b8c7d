package dev.vedette.store.thread;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * An ordered queue of records from one thread to one other. The reader sees a batch when the writer publishes it: one volatile
 * write, no lock.
 *
 * <pre>
 *   page:    record record record ... END_OF_PAGE   ->  next page
 *   record:  kind(4) subject(4) length(4) payload(length)
 * </pre>
 *
 * <p>Records are bytes in pages that are reused, so they make no garbage and pass no write barrier of the collector. The few
 * that need an object have it {@linkplain Writer#attach attached}. The queue is unbounded: the writer limits itself by {@link
 * Writer#backlogBytes}.
 */
public final class Mailbox {

    /** The largest payload that may be reserved. */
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

    /** What both threads touch. Positions count bytes since the start, unused ends of pages included. */
    private static final class Shared {
        final Queue<Page> spare = new ConcurrentLinkedQueue<>();
        final Queue<Object> attachments = new ConcurrentLinkedQueue<>();
        volatile long published;
        volatile long consumed;
    }

    private Mailbox() {}

    /** The two ends of a mailbox, one for each thread. */
    public record Ends(Writer writer, Reader reader) {}

    /** Makes an empty mailbox. */
    public static Ends open() {
        Shared shared = new Shared();
        Page first = new Page();
        return new Ends(new Writer(shared, first), new Reader(shared, first));
    }

    /** The writing end. */
    public static final class Writer {
        private final Shared shared;
        private Page page;
        private long pageStart;
        private int at;

        private Writer(Shared shared, Page page) {
            this.shared = shared;
            this.page = page;
        }

        /** Makes room for a payload of at least that length, and returns where in {@link #array} it begins. */
        public int reserve(int length) {
            if (at + HEADER_BYTES + length > limit()) {
                turnPage(length);
            }
            return at + HEADER_BYTES;
        }

        private void turnPage(int length) {
            if (length > PAYLOAD_BYTES_MAX) {
                throw new IllegalArgumentException("a payload of " + length + " bytes");
            }
            Page next = Objects.requireNonNullElseGet(shared.spare.poll(), Page::new);
            INTS.set(page.bytes, at, END_OF_PAGE);
            page.next = next;
            page = next;
            pageStart += PAGE_BYTES;
            at = 0;
        }

        /** The array of the reserved payload. */
        public byte[] array() {
            return page.bytes;
        }

        /** Up to where in {@link #array} the reserved payload may extend. */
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

        /** The position behind the last record. */
        public long position() {
            return pageStart + at;
        }

        /** Shows the reader the records up to a {@link #position}; false when it has been shown them already. */
        public boolean publish(long position) {
            if (position <= shared.published) {
                return false;
            }
            shared.published = position;
            return true;
        }

        /** Bytes that are published and not yet read; up to a page too many while the reader is at work. */
        public long backlogBytes() {
            return shared.published - shared.consumed;
        }
    }

    /** The reading end: a cursor whose record is valid until it moves on. */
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

        /** Whether records are published that have not been read. */
        public boolean hasMail() {
            return shared.published > pageStart + nextAt;
        }

        /** Begins a batch of all that is published now. */
        public void beginBatch() {
            batchEnd = shared.published;
        }

        /** Moves to the next record; false at the end of the batch. */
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
         * Looks ahead, within the batch and the page, from the current record on.
         *
         * @param offsets receives where in {@link #array} the payloads of that kind of record begin
         * @return how many were found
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

        /** The array that holds the payload, from {@link #offset} for {@link #length} bytes. */
        public byte[] array() {
            return page.bytes;
        }

        public int offset() {
            return at + HEADER_BYTES;
        }

        public int length() {
            return (int) INTS.get(page.bytes, at + 8);
        }

        /** Takes the object of a record that has one; exactly once for each such record. */
        public <T> T detach(Class<T> type) {
            return type.cast(shared.attachments.remove());
        }
    }
}
