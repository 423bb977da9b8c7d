package dev.vedette.store.platform.collation;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.vedette.machine.NativeAccess;
import dev.vedette.machine.SystemCall;
import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Collation through the C library's strcoll, for locales that are installed on this machine. */
final class SystemCollation implements Collation {

    /** {@code 1 << LC_COLLATE} on Linux. */
    private static final int LC_COLLATE_MASK = 1 << 3;

    private static final long NONE = 0;

    /** Pointers are passed as longs, because creating a MemorySegment per call would cost more than the comparison. */
    private static final class Calls {
        static final SystemCall NEWLOCALE = new SystemCall("newlocale");
        static final SystemCall STRCOLL = new SystemCall("strcoll_l");

        private Calls() {}
    }

    private final long locale;

    private SystemCollation(long locale) {
        this.locale = locale;
    }

    /** Returns the locale's collation, or null if the C library lacks it. The native locale is never freed. */
    static @Nullable SystemCollation of(String name) {
        // Require glibc. Other C libraries accept any locale name and then sort by bytes.
        if (!NativeAccess.ENABLED
                || Linker.nativeLinker()
                        .defaultLookup()
                        .find("gnu_get_libc_version")
                        .isEmpty()) {
            return null;
        }
        try (Arena arena = Arena.ofConfined()) {
            long locale = Calls.NEWLOCALE.call(
                    LC_COLLATE_MASK, arena.allocateFrom(name).address(), NONE, 0, 0, 0);
            return locale == NONE ? null : new SystemCollation(locale);
        }
    }

    @Override
    public Texts texts() {
        return new CStrings();
    }

    /** Stores the strings off-heap, NUL-terminated. As in Redis, an embedded NUL byte ends a string. */
    private final class CStrings implements Texts {

        private static final long BLOCK_BYTES = 1 << 16;

        private final Arena arena = Arena.ofConfined();
        private MemorySegment block = MemorySegment.NULL;
        private long used;
        private long[] addresses = new long[16];
        private int count;

        @Override
        public void add(byte[] text) {
            long bytes = text.length + 1L;
            if (used + bytes > block.byteSize()) {
                block = arena.allocate(Math.max(bytes, BLOCK_BYTES));
                used = 0;
            }
            MemorySegment.copy(text, 0, block, JAVA_BYTE, used, text.length);
            if (count == addresses.length) {
                addresses = Arrays.copyOf(addresses, 2 * count);
            }
            addresses[count++] = block.address() + used;
            used += bytes;
        }

        @Override
        public int compare(int a, int b) {
            return (int) Calls.STRCOLL.call(addresses[a], addresses[b], locale, 0, 0, 0);
        }

        @Override
        public void close() {
            arena.close();
        }
    }
}
