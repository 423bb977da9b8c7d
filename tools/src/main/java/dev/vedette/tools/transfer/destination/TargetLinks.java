package dev.vedette.tools.transfer.destination;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.History;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.deployment.Retries;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;

/**
 * One connection to each master of the target. It never repeats a command.
 *
 * <p>Each batch ends with INFO, which gives the replication offset of the acknowledged writes. After any change of
 * connections or masters, some master must prove that it has that offset. Only {@link #leaveReplacedMasters} is thread-safe.
 */
final class TargetLinks implements AutoCloseable {

    private static final byte[][] INFO = ServerConnections.utf8("INFO", "replication");

    private final TransferTarget target;
    private final MasterWatch watch;
    private final Link[] bySlot = new Link[SlotSet.SLOTS];
    private volatile List<Link> links = List.of();
    private MasterWatch.View routes;
    private boolean outdated = true;
    private boolean lostWrites;
    private int database;
    private long payloadBytesMax = Long.MAX_VALUE;

    TargetLinks(TransferTarget target) {
        this.target = target;
        watch = target.watch();
        routes = watch.view();
    }

    /** Reconnects if necessary, and returns the masters that are known to have all acknowledged writes. */
    MasterWatch.View connect() throws ToolException {
        if (outdated
                || routes.generation() != watch.view().generation()
                || !links.stream().allMatch(link -> link.connection.isOpen())) {
            Retries retries = target.newRetries();
            outdated = true;
            while (outdated) {
                try {
                    reconnect(watch.refresh());
                    outdated = false;
                } catch (IOException failure) {
                    retries.failed("the target is unavailable: " + failure.getMessage());
                }
            }
        }
        return routes;
    }

    private void reconnect(MasterWatch.View view) throws IOException, ToolException {
        if (view.outage()) {
            throw new IOException(view.unsettled());
        }
        List<Link> next = new ArrayList<>();
        List<Link> obsolete = next;
        try {
            for (MasterWatch.Master master : view.masters()) {
                Link existing = links.stream()
                        .filter(link -> link.leadsTo(master))
                        .findAny()
                        .orElse(null);
                next.add(existing != null ? existing : new Link(master.address()));
                if (existing == null) {
                    next.getLast().prepare();
                }
            }
            for (Link old : links) {
                if (!next.contains(old)) {
                    handOver(old, next);
                }
            }
            obsolete = links;
            links = next;
        } finally {
            obsolete.stream().filter(link -> !links.contains(link)).forEach(link -> link.connection.close());
        }
        routes = view;
        for (int i = 0; i < next.size(); i++) {
            Link link = next.get(i);
            view.masters().get(i).slots().bits().stream().forEach(slot -> bySlot[slot] = link);
        }
    }

    private void handOver(Link old, List<Link> next) throws IOException, ToolException {
        for (Link link : next) {
            // The server may still hold unread commands, which must not run after those that replace them.
            if (old.abandoned && link.acknowledged.runId().equals(old.acknowledged.runId())) {
                link.require("CLIENT", "KILL", "ID", old.clientId);
            }
        }
        if (next.stream().noneMatch(link -> old.acknowledged.isContinuedBy(link.atConnect))) {
            lostWrites = true;
        }
    }

    /** Returns whether a master has restarted or has been replaced, and may lack writes that it acknowledged. */
    boolean hasLostWrites() {
        return lostWrites;
    }

    /** Forgets the lost writes, because the caller writes everything again. */
    void startOver() {
        lostWrites = false;
    }

    /** Makes the next {@link #connect} query the masters. */
    void requery() {
        outdated = true;
    }

    /** Sets the database that new connections select. */
    void selectOnConnect(int number) {
        database = number;
    }

    long payloadBytesMax() {
        return payloadBytesMax;
    }

    Endpoint ownerOf(int slot) {
        return bySlot[slot].address;
    }

    /** Sends a batch after {@link #connect}. {@link #receive} must be the next call. */
    void send(List<Write> batch) {
        batch.forEach(write -> bySlot[write.slot()].commands.add(write.command()));
        for (Link link : links) {
            if (!link.commands.isEmpty()) {
                link.commands.add(INFO);
                link.connection.sendBatch(link.commands);
            }
        }
    }

    /** Returns a reply for each command of the batch, with {@link Retries#IN_DOUBT} for a missing one. */
    List<Reply> receive(List<Write> batch) {
        links.stream().filter(link -> !link.commands.isEmpty()).forEach(Link::receive);
        List<Reply> replies = new ArrayList<>(batch.size());
        for (Write write : batch) {
            Reply reply = bySlot[write.slot()].replies.remove();
            outdated |= reply instanceof Reply.Error(String error) && Retries.isTransient(error);
            replies.add(reply);
        }
        return replies;
    }

    /** Ends the wait for an unresponsive server that is no longer a master. */
    void leaveReplacedMasters() {
        for (Link link : links) {
            if (watch.view().masters().stream()
                    .noneMatch(master -> master.address().equals(link.address))) {
                link.connection.close();
            }
        }
    }

    @Override
    public void close() {
        links.forEach(link -> link.connection.close());
    }

    private final class Link {
        private final Endpoint address;
        private final BlockingConnection connection;
        private final List<byte[][]> commands = new ArrayList<>();
        private final Deque<Reply> replies = new ArrayDeque<>();
        private InfoFields atConnect = InfoFields.EMPTY;
        private History acknowledged = History.of(InfoFields.EMPTY);
        private String clientId = "";

        /** True if the connection ended with commands in flight. */
        private boolean abandoned;

        Link(Endpoint address) throws IOException {
            this.address = address;
            try {
                connection = target.side().nodes().open(address);
            } catch (ToolException unreachable) {
                throw new IOException(unreachable.getMessage(), unreachable);
            }
        }

        boolean leadsTo(MasterWatch.Master master) {
            return connection.isOpen()
                    && address.equals(master.address())
                    && acknowledged.replicationId().equals(master.replicationId());
        }

        void prepare() throws IOException, ToolException {
            atConnect = InfoFields.parse(require("INFO"));
            if (!MasterWatch.isMaster(atConnect) || atConnect.number("loading", 0) == 1) {
                throw new IOException(address + " is loading its data, or is no longer a master");
            }
            acknowledged = History.of(atConnect);
            clientId = connection.call("CLIENT", "ID") instanceof Reply.Int(long id) ? Long.toString(id) : "unknown";
            target.importMode().enter(address, connection);
            if (database != 0) {
                require("SELECT", Integer.toString(database));
            }
            payloadBytesMax =
                    Math.min(payloadBytesMax, RequestLimits.of(connection).payloadBytesMax());
        }

        String require(String... command) throws IOException, ToolException {
            Reply reply = connection.call(command);
            if (reply instanceof Reply.Error(String error) && Retries.isTransient(error)) {
                throw new IOException(address + ": " + error);
            }
            return String.valueOf(ServerConnections.checked(address, String.join(" ", command), reply)
                    .text());
        }

        void receive() {
            try {
                for (int i = 1; i < commands.size(); i++) {
                    replies.add(connection.reply());
                }
                History now = History.of(
                        acknowledged.runId(),
                        InfoFields.parse(String.valueOf(connection.reply().text())));
                if (now.replicationId().equals(acknowledged.replicationId())) {
                    acknowledged = now;
                } else {
                    doubt("its replication ID has changed");
                }
            } catch (IOException failure) {
                abandoned = true;
                doubt(String.valueOf(failure.getMessage()));
            }
            commands.clear();
        }

        private void doubt(String cause) {
            connection.close();
            replies.clear();
            replies.addAll(Collections.nCopies(commands.size() - 1, new Reply.Error(Retries.IN_DOUBT + " " + cause)));
        }
    }
}
