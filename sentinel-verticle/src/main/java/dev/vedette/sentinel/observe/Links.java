package dev.vedette.sentinel.observe;

import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Connection;
import dev.vedette.client.Endpoint;
import dev.vedette.net.HostNames;
import dev.vedette.net.HostPort;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Event.Pong;
import dev.vedette.sentinel.decide.Hello;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.LinkId.Channel;
import dev.vedette.sentinel.decide.Moment;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Manages the connections to all monitored instances: opens and closes them, sends commands and turns replies into
 * events. A connection raises no events after {@link #disconnect}.
 */
public final class Links {

    private static final int CONNECT_TIMEOUT_MS = 15_000;

    /** A refused subscription is retried after this time. Each retry costs a connection, and possibly a TLS handshake. */
    private static final int RESUBSCRIBE_MS = 1000;

    /** A connection that is opening or open. */
    private static final class Attempt {
        private @Nullable Connection connection;
        private final SavePoints savePoints = new SavePoints();
        private boolean abandoned;
    }

    private final Vertx vertx;
    private final Client client;
    private final Credentials credentials;
    private final HostResolver hosts;
    private final Consumer<Function<Moment, Event>> events;
    private final Map<LinkId, EnumMap<Channel, Attempt>> attempts = new HashMap<>();
    private final InfoCache lastInfo = new InfoCache();
    private BiConsumer<LinkId.ToNode, String> infoListener = (link, text) -> {};

    /**
     * Creates the TCP client without opening any connection.
     *
     * @param bindSourceAddress the local address for all connections, if configured
     * @param encryption the TLS setup for all connections, or null for plain TCP
     * @param events receives every event on the event loop
     */
    public Links(
            Vertx vertx,
            Optional<String> bindSourceAddress,
            @Nullable Encryption encryption,
            Credentials credentials,
            HostResolver hosts,
            Consumer<Function<Moment, Event>> events) {
        this.vertx = vertx;
        this.client = new Client(
                vertx,
                ClientOptions.connectingWithin(CONNECT_TIMEOUT_MS)
                        .withSourceAddress(bindSourceAddress.orElse(null))
                        .withEncryption(() -> encryption)
                        .withReconnects());
        this.credentials = credentials;
        this.hosts = hosts;
        this.events = events;
    }

    // ------------------------------------------------------------------ connections

    /** Opens a connection, then raises {@link Event.LinkUp} or {@link Event.LinkDown}. */
    public void connect(LinkId link, Address address, Channel channel) {
        disconnect(link, channel);
        Attempt attempt = new Attempt();
        attempts.computeIfAbsent(link, l -> new EnumMap<>(Channel.class)).put(channel, attempt);
        open(address)
                .eventually(() -> reportMove(link, address, attempt))
                .onSuccess(connection -> {
                    if (attempt.abandoned) {
                        connection.close();
                        return;
                    }
                    connection.onLost(failure -> lost(link, channel, attempt, failure));
                    attempt.connection = connection;
                    handshake(link, channel, connection);
                    if (channel == Channel.COMMAND) {
                        events.accept(at -> new Event.LinkUp(at, link, channel));
                    }
                })
                .onFailure(failure -> lost(link, channel, attempt, failure));
    }

    /** Raises {@link Event.HostMoved} if a connection attempt has found the server's name at another IP. */
    private Future<?> reportMove(LinkId link, Address address, Attempt attempt) {
        if (!(link instanceof LinkId.ToNode node) || !HostNames.SHARED.isKnown(address.host())) {
            return Future.succeededFuture();
        }
        return hosts.locate(address.host(), address.port()).onSuccess(found -> {
            if (found.isPresent() && !found.get().equals(address) && !attempt.abandoned) {
                events.accept(at -> new Event.HostMoved(at, node, found.get()));
            }
        });
    }

    /** Opens a connection that the caller owns. */
    Future<Connection> open(Address address) {
        return client.connect(Endpoint.of(address.host(), address.port()));
    }

    /** Ignores the replies to the login: the reply to PING shows whether the instance accepts this sentinel. */
    private void handshake(LinkId link, Channel channel, Connection connection) {
        credentials
                .handshake(link, channel == Channel.COMMAND ? "cmd" : "pubsub")
                .forEach(connection::send);
        if (channel == Channel.PUBSUB && link instanceof LinkId.ToNode node) {
            Consumer<Reply> subscriber = reply -> subscriptionReplied(node, connection, reply);
            connection.onMessage(subscriber);
            connection
                    .send(List.of(credentials.name(link, "SUBSCRIBE"), Hello.CHANNEL))
                    .onSuccess(subscriber::accept);
        }
    }

    private void lost(LinkId link, Channel channel, Attempt attempt, Throwable failure) {
        if (attempt.abandoned) {
            return;
        }
        forget(link, channel, attempt);
        String reason = failure instanceof EOFException
                ? "Server closed the connection"
                : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        events.accept(at -> new Event.LinkDown(at, link, channel, reason, failure instanceof ConnectException));
    }

    private void forget(LinkId link, Channel channel, Attempt attempt) {
        attempt.abandoned = true;
        @Nullable EnumMap<Channel, Attempt> both = attempts.get(link);
        if (both != null && both.remove(channel, attempt) && both.isEmpty()) {
            attempts.remove(link);
        }
    }

    /** Closes a connection without raising an event. Commands that were already sent still reach the instance. */
    public void disconnect(LinkId link, Channel channel) {
        @Nullable EnumMap<Channel, Attempt> both = attempts.get(link);
        @Nullable Attempt attempt = both == null ? null : both.get(channel);
        if (attempt == null) {
            return;
        }
        forget(link, channel, attempt);
        @Nullable Connection connection = attempt.connection;
        if (connection != null) {
            connection.closeGracefully();
        }
    }

    /** Closes all connections and the TCP client. */
    public void close() {
        List.copyOf(attempts.keySet()).forEach(link -> {
            disconnect(link, Channel.COMMAND);
            disconnect(link, Channel.PUBSUB);
        });
        client.close();
    }

    private @Nullable Attempt commandAttempt(LinkId link) {
        @Nullable EnumMap<Channel, Attempt> both = attempts.get(link);
        return both == null ? null : both.get(Channel.COMMAND);
    }

    private @Nullable Connection commands(LinkId link) {
        @Nullable Attempt attempt = commandAttempt(link);
        return attempt == null ? null : attempt.connection;
    }

    /** Returns the number of commands that await a reply. */
    public int pendingCommands(LinkId link) {
        @Nullable Connection connection = commands(link);
        return connection == null ? 0 : connection.pending();
    }

    /** Returns the local IP of the command connection, or empty if it is not open. */
    public Optional<String> localHost(LinkId link) {
        @Nullable Connection connection = commands(link);
        return connection == null
                ? Optional.empty()
                : Optional.of(HostPort.of(connection.localAddress()).host());
    }

    // ------------------------------------------------------------------ commands

    /** Sends a command, applying rename-command. Does nothing if the link is not connected. */
    public void send(LinkId link, Consumer<Reply> answer, String command, String... arguments) {
        @Nullable Connection connection = commands(link);
        if (connection != null) {
            List<String> words = new ArrayList<>(List.of(credentials.name(link, command)));
            words.addAll(List.of(arguments));
            connection.send(words).onSuccess(answer::accept);
        }
    }

    /** Sends PING and raises {@link Event.Ponged} for the reply. */
    public void ping(LinkId link) {
        send(link, reply -> events.accept(at -> new Event.Ponged(at, link, pong(reply))), "PING");
    }

    private static Pong pong(Reply reply) {
        String text = switch (reply) {
            case Reply.Simple simple -> simple.value();
            case Reply.Error error -> error.value();
            default -> "";
        };
        if (text.startsWith("PONG")) {
            return Pong.PONG;
        } else if (text.startsWith("LOADING") || text.startsWith("MASTERDOWN")) {
            return Pong.ALIVE;
        }
        if (text.startsWith("NOAUTH") || text.startsWith("WRONGPASS") || text.startsWith("NOPERM")) {
            return Pong.DENIED;
        } else if (text.startsWith("MISCONF")) {
            return Pong.MISCONF;
        }
        return text.startsWith("BUSY") ? Pong.BUSY : Pong.OTHER;
    }

    /**
     * Sends INFO and raises {@link Event.InfoArrived} for the reply.
     *
     * @param believed the role to assume if the reply has no role field
     */
    public void info(LinkId.ToNode link, Info.Role believed) {
        info(link, believed, List.of());
    }

    /** Like {@link #info(LinkId.ToNode, Info.Role)}, but may request only the sections that this sentinel reads. */
    public void briefInfo(LinkId.ToNode link, Info.Role believed) {
        info(link, believed, lastInfo.monitoredSections(link, System.nanoTime()));
    }

    private void info(LinkId.ToNode link, Info.Role believed, List<String> sections) {
        send(
                link,
                reply -> {
                    if (reply instanceof Reply.Bulk || reply instanceof Reply.Verbatim) {
                        String text = String.valueOf(reply.byteText());
                        lastInfo.received(link, sections, text, System.nanoTime());
                        infoListener.accept(link, text);
                        hosts.resolved(InfoReader.read(
                                        text, believed, () -> lacksSavePoints(link, believed, sections.isEmpty())))
                                .onSuccess(info -> events.accept(at -> new Event.InfoArrived(at, link, info)));
                    } else if (!sections.isEmpty()) {
                        lastInfo.sectionsRefused(link);
                        info(link, believed);
                    }
                },
                "INFO",
                sections.toArray(new String[0]));
    }

    /** Returns the last known state, and refreshes it. A change causes another INFO, which delivers it. */
    private boolean lacksSavePoints(LinkId.ToNode link, Info.Role believed, boolean periodic) {
        @Nullable Attempt attempt = commandAttempt(link);
        if (attempt == null) {
            return false;
        }
        if (attempt.savePoints.beginQuery(periodic)) {
            Consumer<Reply> update = reply -> {
                if (attempt.savePoints.update(reply)) {
                    briefInfo(link, believed);
                }
            };
            send(link, update, "CONFIG", "GET", "save");
        }
        return attempt.savePoints.areAbsent();
    }

    /** Sets the listener that receives the text of each INFO reply before its event is raised. */
    public void onInfo(BiConsumer<LinkId.ToNode, String> listener) {
        infoListener = listener;
    }

    /** Returns the cached text of the node's last INFO reply. */
    public Optional<String> lastInfo(LinkId.ToNode link) {
        return lastInfo.text(link);
    }

    /** Drops the cached INFO of nodes that are no longer monitored. */
    public void keepInfoOf(Predicate<LinkId.ToNode> watched) {
        lastInfo.retain(watched);
    }

    /** Publishes a hello and raises {@link Event.HelloPublished} for the reply. */
    public void publish(LinkId link, String master, String hello) {
        send(
                link,
                reply -> events.accept(at -> new Event.HelloPublished(at, link, master, !reply.isError())),
                "PUBLISH",
                Hello.CHANNEL,
                hello);
    }

    /** Sends SENTINEL is-master-down-by-addr and raises {@link Event.MasterDownAnswered} for a valid reply. */
    public void askMasterDown(
            LinkId.ToPeer link, String master, String host, int port, long epoch, @Nullable String candidate) {
        send(
                link,
                reply -> answered(link, master, reply),
                "SENTINEL",
                "is-master-down-by-addr",
                host,
                String.valueOf(port),
                String.valueOf(epoch),
                candidate == null ? "*" : candidate);
    }

    private void answered(LinkId.ToPeer link, String master, Reply reply) {
        List<Reply> parts = reply.elements();
        if (parts.size() == 3
                && parts.get(0) instanceof Reply.Int down
                && parts.get(1) instanceof Reply.Bulk leader
                && parts.get(2) instanceof Reply.Int epoch) {
            String votedFor = String.valueOf(leader.byteText());
            events.accept(at -> new Event.MasterDownAnswered(
                    at,
                    master,
                    link.runId(),
                    down.value() == 1,
                    votedFor.equals("*") ? null : votedFor,
                    epoch.value()));
        }
    }

    // ------------------------------------------------------------------ Pub/Sub messages

    private void subscriptionReplied(LinkId.ToNode node, Connection connection, Reply reply) {
        if (reply instanceof Reply.Error error) {
            // SUBSCRIBE failed, so the connection is useless.
            vertx.setTimer(RESUBSCRIBE_MS, timer -> connection.fail(new IOException(error.value())));
            return;
        }
        List<Reply> parts = reply.elements();
        String kind = parts.size() == 3 ? String.valueOf(parts.getFirst().byteText()) : "";
        if (kind.equals("subscribe")) {
            events.accept(at -> new Event.LinkUp(at, node, Channel.PUBSUB));
            events.accept(at -> new Event.PubsubHeard(at, node));
        } else if (kind.equals("message")) {
            hello(node, String.valueOf(parts.get(2).byteText()));
        } else {
            events.accept(at -> new Event.PubsubHeard(at, node));
        }
    }

    /**
     * Parses a message from the hello channel and raises its event.
     *
     * @param via the node whose subscription delivered it, or null if a sentinel sent it directly with PUBLISH
     */
    public void hello(LinkId.@Nullable ToNode via, String text) {
        Optional<Hello> hello = HelloText.read(text);
        if (hello.isEmpty()) {
            if (via != null) {
                events.accept(at -> new Event.PubsubHeard(at, via));
            }
            return;
        }
        hosts.resolved(hello.get()).onSuccess(resolved -> {
            if (resolved.isPresent()) {
                events.accept(at -> new Event.HelloReceived(at, via, resolved.get()));
            } else if (via != null) {
                events.accept(at -> new Event.PubsubHeard(at, via));
            }
        });
    }
}
