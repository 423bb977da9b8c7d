package dev.vedette.wire.bus;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageCodec;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * Serializes one type of clustered record as JSON. For compatibility between versions, unknown fields are ignored and
 * missing fields get default values.
 *
 * @param <T> the record type
 */
@ApiStatus.Internal
public final class JsonCodec<T> implements MessageCodec<T, T> {

    private final String name;
    private final Function<T, JsonObject> write;
    private final Function<JsonObject, T> read;

    JsonCodec(String name, Function<T, JsonObject> write, Function<JsonObject, T> read) {
        this.name = name;
        this.write = write;
        this.read = read;
    }

    /**
     * A holder class that avoids an initialization cycle: the records' static initializers create JsonCodec instances.
     */
    private static final class All {
        static final Map<Class<?>, JsonCodec<?>> BY_RECORD = Map.of(
                NodeStatus.class, NodeStatus.CODEC,
                NodeCommand.class, NodeCommand.CODEC,
                SentinelEvent.class, SentinelEvent.CODEC,
                BallotCast.class, BallotCast.CODEC,
                MasterSwitched.class, MasterSwitched.CODEC,
                VoterMessage.class, VoterMessage.CODEC);
    }

    /** Registers the codecs of all clustered records on this bus. Idempotent. */
    public static void registerAll(EventBus bus) {
        All.BY_RECORD.forEach((type, codec) -> register(bus, type, codec));
    }

    /** Returns the codec for a clustered record type. */
    @SuppressWarnings("unchecked") // BY_RECORD maps each type to its own codec
    public static <T> JsonCodec<T> of(Class<T> type) {
        return (JsonCodec<T>)
                Objects.requireNonNull(All.BY_RECORD.get(type), () -> type + " is not a clustered record type");
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // BY_RECORD maps each type to its own codec
    private static void register(EventBus bus, Class type, JsonCodec codec) {
        try {
            bus.registerDefaultCodec(type, codec);
        } catch (IllegalStateException alreadyRegistered) {
            // Another verticle on this Vert.x instance has already registered the codec.
        }
    }

    /** Serializes the record to JSON. */
    public Buffer bytes(T record) {
        return write.apply(record).toBuffer();
    }

    /** Parses a record written by {@link #bytes}. */
    public T record(Buffer bytes) {
        return read.apply(new JsonObject(bytes));
    }

    @Override
    public void encodeToWire(Buffer buffer, T record) {
        Buffer json = bytes(record);
        buffer.appendInt(json.length()).appendBuffer(json);
    }

    @Override
    public T decodeFromWire(int pos, Buffer buffer) {
        int length = buffer.getInt(pos);
        return record(buffer.getBuffer(pos + 4, pos + 4 + length));
    }

    @Override
    public T transform(T record) {
        return record;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public byte systemCodecID() {
        return -1;
    }
}
