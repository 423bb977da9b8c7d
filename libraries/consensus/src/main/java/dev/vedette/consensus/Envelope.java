package dev.vedette.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.controller.Voter;
import io.vertx.core.buffer.Buffer;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A request between members. The encoding is a format byte, the kind's code, four strings with 16-bit lengths (the
 * receiver's id, the group id, the sender's id and its address), and the payload. A reply is a status byte followed by
 * the payload or an error message.
 *
 * @param groupId the sender's group, or empty for a spare
 */
record Envelope(Kind kind, String toId, String groupId, Voter from, Buffer payload) {

    private static final byte FORMAT = 1;
    private static final byte OK = '+';
    private static final byte ERROR = '-';

    /** The request types. The first four carry Ratis's protocol buffers, POLL a digest, and the others JSON. */
    enum Kind {
        REQUEST_VOTE('V'),
        APPEND_ENTRIES('A'),
        INSTALL_SNAPSHOT('S'),
        START_ELECTION('E'),
        IDENTIFY('I'),
        JOIN('J'),
        CHECK_MEMBERSHIP('M'),
        PROPOSE('P'),
        CHANGE_VOTERS('C'),
        POLL('W');

        private final byte code;

        Kind(char code) {
            this.code = (byte) code;
        }

        private static Kind of(byte code) {
            for (Kind kind : values()) {
                if (kind.code == code) {
                    return kind;
                }
            }
            throw new IllegalArgumentException("unknown Raft message type " + code);
        }
    }

    Buffer encode() {
        Buffer bytes = Buffer.buffer(payload.length() + 160).appendByte(FORMAT).appendByte(kind.code);
        for (String text : List.of(toId, groupId, from.id(), from.address())) {
            byte[] encoded = text.getBytes(UTF_8);
            bytes.appendUnsignedShort(encoded.length).appendBytes(encoded);
        }
        return bytes.appendBuffer(payload);
    }

    /** Parses a request. Throws {@link IllegalArgumentException} if it is malformed. */
    static Envelope decode(Buffer request) {
        ByteBuffer in = ByteBuffer.wrap(request.getBytes());
        try {
            byte format = in.get();
            if (format != FORMAT) {
                throw new IllegalArgumentException("unsupported Raft message format " + format);
            }
            Kind kind = Kind.of(in.get());
            String toId = string(in);
            String groupId = string(in);
            Voter from = new Voter(string(in), string(in));
            return new Envelope(kind, toId, groupId, from, request.getBuffer(in.position(), request.length()));
        } catch (BufferUnderflowException truncated) {
            throw new IllegalArgumentException("truncated Raft message", truncated);
        }
    }

    private static String string(ByteBuffer in) {
        byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(bytes);
        return new String(bytes, UTF_8);
    }

    static Buffer reply(Buffer payload) {
        return Buffer.buffer(payload.length() + 1).appendByte(OK).appendBuffer(payload);
    }

    static Buffer errorReply(Throwable failure) {
        return Buffer.buffer().appendByte(ERROR).appendString(String.valueOf(failure.getMessage()));
    }

    /** Returns a reply's payload. Throws {@link ConsensusException} with the peer's message for an error reply. */
    static Buffer payloadOf(Buffer reply) {
        if (reply.length() == 0) {
            throw new ConsensusException("empty reply to a Raft message");
        }
        Buffer rest = reply.getBuffer(1, reply.length());
        if (reply.getByte(0) != OK) {
            throw new ConsensusException(rest.toString());
        }
        return rest;
    }
}
