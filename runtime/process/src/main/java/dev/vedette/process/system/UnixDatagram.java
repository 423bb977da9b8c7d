package dev.vedette.process.system;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import dev.vedette.machine.SystemCall;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** Sends datagrams to Unix sockets, for systemd and syslog. Java's Unix socket channels support only streams. */
public final class UnixDatagram {

    private static final int AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int MSG_NOSIGNAL = 0x4000;
    /** struct sockaddr_un: the family in two bytes, then the path. */
    private static final int PATH_AT = 2;

    private static final int PATH_BYTES_MAX = 107;

    /** Lazy holder: linking the functions takes several milliseconds, so it is deferred until the first send. */
    private static final class Calls {
        static final SystemCall SOCKET = new SystemCall("socket");
        static final SystemCall SENDTO = new SystemCall("sendto");
        static final SystemCall CLOSE = new SystemCall("close");

        private Calls() {}
    }

    private UnixDatagram() {}

    /**
     * Sends one datagram.
     *
     * @param path the receiver's socket path; a leading zero byte selects the abstract namespace
     * @param blocking whether to block if the receiver's queue is full, instead of dropping the datagram
     * @return whether the datagram was sent
     */
    public static boolean send(byte[] path, byte[] data, boolean blocking) {
        if (path.length == 0 || path.length > PATH_BYTES_MAX) {
            return false;
        }
        int descriptor = (int) Calls.SOCKET.call(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0, 0, 0, 0);
        if (descriptor < 0) {
            return false;
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = arena.allocate(PATH_AT + path.length + 1L, Short.BYTES);
            address.set(JAVA_SHORT, 0, (short) AF_UNIX);
            MemorySegment.copy(path, 0, address, JAVA_BYTE, PATH_AT, path.length);
            // The address length includes the terminating zero for a path, but not for an abstract name.
            int length = PATH_AT + path.length + (path[0] == 0 ? 0 : 1);
            MemorySegment text = arena.allocateFrom(JAVA_BYTE, data);
            int flags = MSG_NOSIGNAL | (blocking ? 0 : MSG_DONTWAIT);
            return Calls.SENDTO.call(descriptor, text.address(), data.length, flags, address.address(), length)
                    == data.length;
        } finally {
            Calls.CLOSE.call(descriptor, 0, 0, 0, 0, 0);
        }
    }
}
