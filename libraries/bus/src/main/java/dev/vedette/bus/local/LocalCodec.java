package dev.vedette.bus.local;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageCodec;

/**
 * Passes immutable records by reference between verticles in one JVM.
 *
 * <p>Register it once per Vert.x instance with {@link #register(EventBus)} and send with {@link #OPTIONS}. Sending a
 * local record to another JVM is a bug and fails with {@link UnsupportedOperationException}.
 */
public final class LocalCodec implements MessageCodec<Object, Object> {

    /** The codec's name on the event bus. */
    public static final String NAME = "vedette.local";

    /** The delivery options for all local records. */
    public static final DeliveryOptions OPTIONS =
            new DeliveryOptions().setCodecName(NAME).setLocalOnly(true);

    /** Registers the codec on this bus. Idempotent. */
    public static void register(EventBus bus) {
        try {
            bus.registerCodec(new LocalCodec());
        } catch (IllegalStateException alreadyRegistered) {
            // Another node on this Vert.x instance has already registered the codec.
        }
    }

    @Override
    public void encodeToWire(Buffer buffer, Object record) {
        throw new UnsupportedOperationException("a local record cannot leave the JVM: " + record.getClass());
    }

    @Override
    public Object decodeFromWire(int pos, Buffer buffer) {
        throw new UnsupportedOperationException("a local record cannot come from another JVM");
    }

    @Override
    public Object transform(Object record) {
        return record;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public byte systemCodecID() {
        return -1;
    }
}
