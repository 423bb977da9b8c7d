package dev.vedette.bus.remote;

import dev.vedette.bus.seal.RejectionReason;
import dev.vedette.bus.seal.Seal;
import dev.vedette.wire.bus.JsonCodec;
import dev.vedette.wire.bus.NodeCommand;
import dev.vedette.wire.bus.NodeStatus;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The bus of a process without a secret. Records are sent unencrypted. */
final class OpenBus extends MemberBus {

    private static final long TICK_MILLIS = TimeUnit.SECONDS.toMillis(5);

    private final Vertx vertx;
    private final EventBus bus;
    private final @Nullable RejectionLog rejections;

    /**
     * Creates the bus and registers the record codecs.
     *
     * @param rejections logs encrypted records from other members; null if the instance is not clustered
     */
    OpenBus(Vertx vertx, @Nullable RejectionLog rejections) {
        this.vertx = vertx;
        this.bus = vertx.eventBus();
        this.rejections = rejections;
        JsonCodec.registerAll(bus);
    }

    /** Replies to encrypted heartbeats in plaintext, so that their senders log that this member has no secret. */
    void answerSealed(String self) {
        bus.consumer(CONTACT_ADDRESS, message -> {
            // Ignore plaintext messages; otherwise two members without a secret would reply to each other forever.
            if (bodyOf(message) instanceof Buffer bytes && Seal.isSealed(bytes)) {
                body(message, Object.class);
                bus.publish(CONTACT_ADDRESS, Buffer.buffer(self));
            }
        });
        vertx.setPeriodic(TICK_MILLIS, timer -> {
            if (rejections != null) {
                rejections.tick(System.nanoTime());
            }
        });
    }

    /** Returns the message body, or null if it is encrypted or has an unexpected type. */
    private <T> @Nullable T body(Message<?> message, Class<T> type) {
        Object body = bodyOf(message);
        if (body instanceof Buffer bytes && Seal.isSealed(bytes)) {
            if (rejections != null) {
                rejections.refused(RejectionReason.SEALED, Seal.from(bytes), System.nanoTime());
            }
            return null;
        }
        return type.isInstance(body) ? type.cast(body) : null;
    }

    /** Returns the message body, or null if it cannot be decoded. */
    static @Nullable Object bodyOf(Message<?> message) {
        try {
            return message.body();
        } catch (RuntimeException unreadable) {
            return null;
        }
    }

    static Subscription hearing(MessageConsumer<?> consumer) {
        return new Subscription() {
            @Override
            public Future<Void> known() {
                return consumer.completion();
            }

            @Override
            public void end() {
                consumer.unregister();
            }
        };
    }

    @Override
    public void publish(String address, Record record) {
        bus.publish(address, record);
    }

    @Override
    public <T extends Record> Subscription subscribe(String address, Class<T> type, Handler<T> handler) {
        return hearing(bus.consumer(address, message -> {
            T record = body(message, type);
            if (record != null) {
                handler.handle(record);
            }
        }));
    }

    @Override
    public void askStatus() {
        bus.publish(NodeStatus.ASK_ADDRESS, "");
    }

    @Override
    public Subscription onStatusRequest(Runnable handler) {
        return hearing(bus.consumer(NodeStatus.ASK_ADDRESS, asked -> handler.run()));
    }

    @Override
    public Future<Buffer> ask(String address, NodeCommand command, long timeoutMillis) {
        return bus.<Buffer>request(address, command, new DeliveryOptions().setSendTimeout(timeoutMillis))
                .map(Message::body);
    }

    @Override
    public Subscription answer(String address, Function<NodeCommand, Future<Buffer>> run) {
        return hearing(bus.consumer(address, request -> {
            NodeCommand command = body(request, NodeCommand.class);
            if (command == null) {
                request.fail(1, "the request is encrypted or malformed, and this member has no cluster secret");
                return;
            }
            run.apply(command)
                    .onSuccess(request::reply)
                    .onFailure(failure -> request.fail(1, String.valueOf(failure.getMessage())));
        }));
    }

    @Override
    public String encodeStored(String key, String value) {
        return value;
    }

    @Override
    public @Nullable String kept(String key, String value, boolean justWritten) {
        return value.startsWith(SealedBus.KEPT) ? null : value;
    }
}
