package dev.vedette.store.command.feed;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandTable;
import dev.vedette.store.command.Command;
import dev.vedette.store.platform.thread.Mailbox;
import io.netty.buffer.ByteBuf;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * A cursor over a mailbox record that holds the bytes of one read on an I/O loop and the commands pre-parsed from them.
 *
 * <pre>
 *   record:   hash of the first key(8)  length(4)  bytes(length)  command ...
 *   command:  hash of its key(8)  index in the table(4)  end(4)  arguments(4)  { offset(4) length(4) } ...
 * </pre>
 *
 * <p>The I/O loop has no session state, so it parses speculatively. It assumes that a read starts at a command
 * boundary, and stops at the first input that is not a complete, canonical, known command. The store's loop uses the
 * result if the assumption holds and parses everything else itself, so protocol errors and limits are handled in one
 * place.
 */
public final class ParsedRead {

    private static final int READ_BYTES_MAX = 64 * 1024;
    private static final int HEAD_BYTES = 12;
    private static final int COMMAND_BYTES = 20;
    private static final int ARGUMENT_BYTES = 8;
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private final Mailbox.Reader records;
    private int from;
    private int end;
    private int commandAt;
    private int nextAt;
    private int recordEnd;

    public ParsedRead(Mailbox.Reader records) {
        this.records = records;
    }

    /**
     * Returns the hash of the first key in the record whose payload starts at {@code offset}, or 0 if there is none.
     */
    public static long firstHash(byte[] page, int offset) {
        return (long) LONGS.get(page, offset);
    }

    /** Positions this cursor on the reader's current record. */
    public void open() {
        int offset = records.offset();
        from = offset + HEAD_BYTES;
        end = from + (int) INTS.get(array(), offset + 8);
        nextAt = end;
        recordEnd = offset + records.length();
    }

    /** Returns the array that holds the input from {@link #from} to {@link #end}, valid until the reader advances. */
    public byte[] array() {
        return records.array();
    }

    public int from() {
        return from;
    }

    public int end() {
        return end;
    }

    public boolean hasCommand() {
        return nextAt < recordEnd;
    }

    /** Discards the remaining pre-parsed commands. Their raw bytes remain available. */
    public void skipCommands() {
        nextAt = recordEnd;
    }

    /** Advances to the next command and loads its arguments into {@code args}. */
    void nextCommand(Args args) {
        byte[] page = array();
        commandAt = nextAt;
        int at = commandAt + COMMAND_BYTES;
        args.clear();
        for (int left = (int) INTS.get(page, commandAt + 16); left > 0; left--) {
            args.add(page, (int) INTS.get(page, at), (int) INTS.get(page, at + 4));
            at += ARGUMENT_BYTES;
        }
        nextAt = at;
    }

    long keyHash() {
        return (long) LONGS.get(array(), commandAt);
    }

    /** Returns the command's index in {@link CommandTable#declared}. */
    int commandNumber() {
        return (int) INTS.get(array(), commandAt + 8);
    }

    int commandEnd() {
        return (int) INTS.get(array(), commandAt + 12);
    }

    /**
     * Writes the records on an I/O loop. It can share the command table, which is immutable once the server listens.
     */
    public static final class Encoder {

        /** Limits arguments to less than any valid {@code proto-max-bulk-len}. */
        private record SmallArguments() implements RequestParser.Limits {
            @Override
            public long bulkBytesMax() {
                return 16 * 1024;
            }

            @Override
            public boolean isUnauthenticated() {
                return false;
            }
        }

        private final CommandTable<Command> commands;
        private final RequestParser parser = new RequestParser(new SmallArguments());
        private final Args args = new Args();
        private final boolean bySlot;
        private final int recordKind;

        public Encoder(CommandTable<Command> commands, boolean bySlot, int recordKind) {
            this.recordKind = recordKind;
            this.bySlot = bySlot;
            this.commands = commands;
        }

        /** Writes one record with as many of the bytes as fit. */
        public void encode(ByteBuf bytes, int slot, Mailbox.Writer to) {
            int length = Math.min(bytes.readableBytes(), READ_BYTES_MAX);
            int head = to.reserve(HEAD_BYTES + length);
            byte[] page = to.array();
            int from = head + HEAD_BYTES;
            int end = from + length;
            bytes.readBytes(page, from, length);
            int recordEnd = addCommands(page, from, end, to.limit());
            LONGS.set(page, head, recordEnd > end ? (long) LONGS.get(page, end) : 0L);
            INTS.set(page, head + 8, length);
            to.commit(recordKind, slot, recordEnd - head);
        }

        private int addCommands(byte[] page, int from, int end, int limit) {
            int at = end;
            for (int next = from; next < end && page[next] == '*'; next = parser.next()) {
                if (!parser.parseAhead(page, next, end, args) || !parser.isCanonical()) {
                    break;
                }
                Command command = commands.find(args);
                if (command == null || at + COMMAND_BYTES + ARGUMENT_BYTES * args.count() > limit) {
                    break;
                }
                LONGS.set(page, at, Lookahead.keyHash(args, bySlot));
                INTS.set(page, at + 8, command.number());
                INTS.set(page, at + 12, parser.next());
                INTS.set(page, at + 16, args.count());
                at += COMMAND_BYTES;
                for (int i = 0; i < args.count(); i++) {
                    INTS.set(page, at, args.offset(i));
                    INTS.set(page, at + 4, args.length(i));
                    at += ARGUMENT_BYTES;
                }
            }
            return at;
        }
    }
}
