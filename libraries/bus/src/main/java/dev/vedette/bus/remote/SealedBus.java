package dev.vedette.bus.remote;

import dev.vedette.bus.seal.Opened;
import dev.vedette.bus.seal.RejectionReason;
import dev.vedette.bus.seal.Seal;
import dev.vedette.wire.bus.JsonCodec;
import dev.vedette.wire.bus.NodeCommand;
import dev.vedette.wire.bus.NodeStatus;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The bus of a process with a shared secret. Each record is encrypted by {@link Seal}; any other message is rejected
 * and counted. A record is decrypted once, regardless of the number of local subscribers.
 *
 * <p>Incoming records are verified on the context on which {@link #begin} was called.
 */
final class SealedBus extends MemberBus {

    /** The prefix of an encrypted value in a shared map. */
    static final String KEPT = "sealed:";

    private static final String CONTACT = "vedette.Contact";
    private static final String STATUS_ASKED = "vedette.StatusAsked";
    private static final String ANSWER = "vedette.Answer";
    private static final String VALUE = "vedette.Value";

    private static final long TICK_MILLIS = 1000;
    private static final int TICKS_BETWEEN_CONTACTS = 5;

    private static final byte ANSWERED = 0;
    private static final byte FAILED = 1;

    /** The event-bus consumer for one address, and its local subscribers. */
    private static final class Subscribers {
        final MessageConsumer<Object> consumer;
        final List<Consumer<Buffer>> handlers = new ArrayList<>();

        Subscribers(MessageConsumer<Object> consumer) {
            this.consumer = consumer;
        }
    }

    private final Vertx vertx;
    private final EventBus bus;
    private final Seal seal;
    private final RejectionLog rejections;
    private final Context home;
    private final ReplayGuard replayGuard;
    private final Map<String, Subscribers> subscribersByAddress = new HashMap<>();

    /** Pending requests by sequence number. The value is the nonce of the node that claimed the request, or empty. */
    private final Map<Long, String> asked = new ConcurrentHashMap<>();

    private int ticks;
    /** The first sequence number that challengers should accept. It was current five to ten seconds ago. */
    private long fresh;

    private long freshSoon;

    SealedBus(Vertx vertx, Seal seal, RejectionLog rejections) {
        this.vertx = vertx;
        this.bus = vertx.eventBus();
        this.seal = seal;
        this.rejections = rejections;
        this.home = vertx.getOrCreateContext();
        this.replayGuard = new ReplayGuard(challenge -> publishContact(vertx.eventBus(), seal, challenge));
    }

    private static void publishContact(EventBus bus, Seal seal, JsonObject contact) {
        bus.publish(
                CONTACT_ADDRESS,
                seal.seal(CONTACT, CONTACT_ADDRESS, contact.toBuffer()).bytes());
    }

    // ------------------------------------------------------------------ heartbeats and challenges

    /** Starts sending heartbeats and replying to challenges. */
    void begin() {
        bus.consumer(CONTACT_ADDRESS, message -> {
            if (open(message, CONTACT, CONTACT_ADDRESS) instanceof Opened.Content content) {
                contact(content);
            }
        });
        vertx.setPeriodic(0, TICK_MILLIS, timer -> tick());
    }

    private void tick() {
        if (ticks++ % TICKS_BETWEEN_CONTACTS == 0) {
            fresh = freshSoon;
            freshSoon = seal.next();
            publishContact(bus, seal, new JsonObject());
        }
        replayGuard.tick();
        rejections.tick(System.nanoTime());
    }

    private void contact(Opened.Content content) {
        JsonObject body = new JsonObject(content.bytes());
        String nonce = body.getString("nonce", "");
        if (nonce.isEmpty()) {
            // A heartbeat: verify the sender now, before it sends a record that matters. A replayed heartbeat is
            // harmless.
            replayGuard.admit(content, () -> {}, () -> {});
        } else if (body.containsKey("first")) {
            replayGuard.answered(content.sender(), nonce, body.getLong("first"));
        } else if (seal.self().equals(body.getString("to"))) {
            long about = body.getLong("about", -1L);
            long first = about < 0 ? fresh : runsAt(about, nonce) ? about : Long.MAX_VALUE;
            publishContact(bus, seal, new JsonObject().put("nonce", nonce).put("first", first));
        }
    }

    /** Claims a pending request for the challenger with this nonce. Only the first challenger may run the request. */
    private boolean runsAt(long request, String nonce) {
        return nonce.equals(asked.computeIfPresent(request, (number, by) -> by.isEmpty() ? nonce : by));
    }

    // ------------------------------------------------------------------ receiving

    private Opened open(Message<?> message, String purpose, String place) {
        Object body = OpenBus.bodyOf(message);
        Opened opened = body instanceof Buffer bytes
                ? seal.open(purpose, place, bytes)
                : new Opened.Refused(RejectionReason.UNSEALED, body instanceof NodeStatus status ? status.node() : "");
        if (opened instanceof Opened.Refused refused) {
            refuse(refused.why(), refused.from());
        }
        return opened;
    }

    private void refuse(RejectionReason why, String from) {
        rejections.refused(why, from, System.nanoTime());
    }

    private Subscription listen(String address, String purpose, Consumer<Buffer> handler) {
        Context its = vertx.getOrCreateContext();
        Consumer<Buffer> dispatcher = bytes -> its.runOnContext(v -> handler.accept(bytes));
        Promise<Void> known = Promise.promise();
        home.runOnContext(v -> {
            Subscribers subscribers =
                    subscribersByAddress.computeIfAbsent(address, fresh -> newSubscribers(address, purpose));
            subscribers.handlers.add(dispatcher);
            subscribers.consumer.completion().onComplete(known);
        });
        return new Subscription() {
            @Override
            public Future<Void> known() {
                return known.future();
            }

            @Override
            public void end() {
                home.runOnContext(v -> unsubscribe(address, dispatcher));
            }
        };
    }

    private Subscribers newSubscribers(String address, String purpose) {
        MessageConsumer<Object> consumer = bus.consumer(address);
        Subscribers subscribers = new Subscribers(consumer);
        consumer.handler(message -> {
            if (open(message, purpose, address) instanceof Opened.Content content) {
                replayGuard.admit(
                        content,
                        () -> List.copyOf(subscribers.handlers)
                                .forEach(dispatcher -> dispatcher.accept(content.bytes())),
                        () -> refuse(RejectionReason.REPEATED, content.from()));
            }
        });
        return subscribers;
    }

    private void unsubscribe(String address, Consumer<Buffer> dispatcher) {
        Subscribers subscribers = subscribersByAddress.get(address);
        if (subscribers != null && subscribers.handlers.remove(dispatcher) && subscribers.handlers.isEmpty()) {
            subscribersByAddress.remove(address);
            subscribers.consumer.unregister();
        }
    }

    // ------------------------------------------------------------------ records

    @Override
    public void publish(String address, Record record) {
        bus.publish(address, sealed(address, record).bytes());
    }

    @SuppressWarnings("unchecked") // the codec was looked up by this record's class
    private Seal.Sealed sealed(String address, Record record) {
        JsonCodec<Record> codec = (JsonCodec<Record>) JsonCodec.of(record.getClass());
        return seal.seal(codec.name(), address, codec.bytes(record));
    }

    @Override
    public <T extends Record> Subscription subscribe(String address, Class<T> type, Handler<T> handler) {
        JsonCodec<T> codec = JsonCodec.of(type);
        return listen(address, codec.name(), bytes -> handler.handle(codec.record(bytes)));
    }

    @Override
    public void askStatus() {
        bus.publish(
                NodeStatus.ASK_ADDRESS,
                seal.seal(STATUS_ASKED, NodeStatus.ASK_ADDRESS, Buffer.buffer()).bytes());
    }

    @Override
    public Subscription onStatusRequest(Runnable handler) {
        return listen(NodeStatus.ASK_ADDRESS, STATUS_ASKED, nothing -> handler.run());
    }

    // ------------------------------------------------------------------ requests

    @Override
    public Future<Buffer> ask(String address, NodeCommand command, long timeoutMillis) {
        Seal.Sealed request = sealed(address, command);
        asked.put(request.number(), "");
        return bus.<Object>request(address, request.bytes(), new DeliveryOptions().setSendTimeout(timeoutMillis))
                .onComplete(over -> asked.remove(request.number()))
                .compose(answer -> opened(answer, placeOfAnswer(address, seal.self(), request.number())));
    }

    private static String placeOfAnswer(String address, String sender, long number) {
        return address + " " + sender + " " + number;
    }

    private Future<Buffer> opened(Message<?> answer, String place) {
        if (!(open(answer, ANSWER, place) instanceof Opened.Content content)) {
            return Future.failedFuture(
                    "the member's reply was rejected because it is not authenticated with the cluster secret.");
        }
        Buffer bytes = content.bytes();
        Buffer body = bytes.getBuffer(1, bytes.length());
        return bytes.getByte(0) == ANSWERED
                ? Future.succeededFuture(body)
                : Future.failedFuture(body.toString(StandardCharsets.UTF_8));
    }

    @Override
    public Subscription answer(String address, Function<NodeCommand, Future<Buffer>> run) {
        Context its = vertx.getOrCreateContext();
        Promise<MessageConsumer<?>> made = Promise.promise();
        home.runOnContext(v -> made.complete(bus.consumer(address, request -> {
            if (!(open(request, JsonCodec.of(NodeCommand.class).name(), address) instanceof Opened.Content content)) {
                request.fail(1, "the member accepts commands only from processes that have the cluster secret.");
                return;
            }
            NodeCommand command = JsonCodec.of(NodeCommand.class).record(content.bytes());
            String place = placeOfAnswer(address, content.sender(), content.number());
            replayGuard.confirm(
                    content,
                    () -> its.runOnContext(w -> run.apply(command)
                            .map(answer -> Buffer.buffer().appendByte(ANSWERED).appendBuffer(answer))
                            .otherwise(failure -> Buffer.buffer()
                                    .appendByte(FAILED)
                                    .appendString(String.valueOf(failure.getMessage())))
                            .onSuccess(answer -> request.reply(
                                    seal.seal(ANSWER, place, answer).bytes()))),
                    () -> refuse(RejectionReason.REPEATED, content.from()));
        })));
        return new Subscription() {
            @Override
            public Future<Void> known() {
                return made.future().compose(MessageConsumer::completion);
            }

            @Override
            public void end() {
                made.future().onSuccess(MessageConsumer::unregister);
            }
        };
    }

    // ------------------------------------------------------------------ values in a map

    @Override
    public String encodeStored(String key, String value) {
        Buffer sealed = seal.seal(VALUE, key, Buffer.buffer(value)).bytes();
        return KEPT + Base64.getEncoder().encodeToString(sealed.getBytes());
    }

    @Override
    public @Nullable String kept(String key, String value, boolean justWritten) {
        Buffer sealed = Buffer.buffer();
        if (value.startsWith(KEPT)) {
            try {
                sealed = Buffer.buffer(Base64.getDecoder().decode(value.substring(KEPT.length())));
            } catch (IllegalArgumentException notSealed) {
                // Leave the buffer empty, so that it is rejected as unencrypted below.
            }
        }
        return switch (seal.open(VALUE, key, sealed)) {
            case Opened.Content content -> content.bytes().toString(StandardCharsets.UTF_8);
            case Opened.Refused refused -> {
                if (justWritten || refused.why() == RejectionReason.ALTERED) {
                    refuse(refused.why(), refused.from());
                }
                yield null;
            }
        };
    }
}
