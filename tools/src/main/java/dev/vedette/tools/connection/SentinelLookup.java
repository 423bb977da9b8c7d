package dev.vedette.tools.connection;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.client.ShardedGroups;
import dev.vedette.client.topology.MasterClaim;
import dev.vedette.client.topology.SentinelEntry;
import dev.vedette.info.InfoFields;
import dev.vedette.net.HostPort;
import dev.vedette.socket.Frame;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ErrorKind;
import dev.vedette.tools.command.ToolException;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Queries all sentinels of a master in parallel, and follows the one that {@link MasterClaim#choose} selects. The methods block.
 *
 * @param logins for the sentinels. The next one is tried while they reply NOAUTH
 */
public record SentinelLookup(
        List<Endpoint> sentinels, String name, List<Login> logins, Transport transport, Duration timeout) {

    /** How long the other sentinels may take after the first has replied. */
    private static final long GRACE_MILLIS = 500;

    /** Returns the lookup that the options select. Sentinels that require a password and have none of their own get the servers' login. */
    public static SentinelLookup of(DeploymentOptions options, Login servers, Transport transport, Duration timeout)
            throws ToolException {
        Login own = options.ownSentinelLogin();
        List<Login> logins = own.password() != null
                ? List.of(own)
                : List.of(own.user() == null ? own : options.sentinelLogin(servers), servers);
        return new SentinelLookup(options.sentinels(), options.masterName(), logins, transport, timeout);
    }

    /** One sentinel's replies. That of a sharded group names any of its servers as the master. */
    public record View(MasterClaim<Endpoint> claim, List<SentinelEntry> replicas, boolean sharded) {}

    static Endpoint endpointOf(String address) {
        HostPort parsed = HostPort.parse(address);
        return Endpoint.of(parsed.host(), parsed.port());
    }

    public View view() throws IOException {
        List<CompletableFuture<View>> queries = sentinels.stream()
                .map(sentinel -> CompletableFuture.supplyAsync(() -> query(sentinel), Thread::startVirtualThread))
                .toList();
        var over = CompletableFuture.allOf(queries.toArray(CompletableFuture<?>[]::new))
                .exceptionally(_ -> null);
        queries.forEach(
                query -> query.thenRun(() -> over.completeOnTimeout(null, GRACE_MILLIS, TimeUnit.MILLISECONDS)));
        over.join();
        List<View> views = queries.stream()
                .filter(query -> query.isDone() && !query.isCompletedExceptionally())
                .map(CompletableFuture::join)
                .toList();
        if (views.isEmpty()) {
            throw notFound(queries.stream().map(CompletableFuture::exceptionNow).toList());
        }
        List<MasterClaim<Endpoint>> claims = views.stream().map(View::claim).toList();
        return views.get(claims.indexOf(MasterClaim.choose(claims, null).orElseThrow()));
    }

    /** Connects to the master and checks its role, because all sentinels may be outdated. An ACL user may lack ROLE. */
    public CliConnection openMaster(Login login, Duration masterTimeout) throws IOException {
        View view = view();
        Endpoint address = view.claim().master();
        CliConnection master = null;
        try {
            master = new CliConnection(address, transport, masterTimeout);
            master.login(login);
            Frame role = master.call(List.of("ROLE"));
            if (!view.sharded && !role.isError() && !role.textAt(0).equals("master")) {
                throw new IOException("the sentinels report " + address + ", which is not a master");
            }
            return master;
        } catch (IOException failure) {
            if (master != null) {
                master.close();
            }
            throw notFound(List.of(failure));
        }
    }

    private View query(Endpoint address) {
        List<Reply> replies = new ArrayList<>();
        try (CliConnection sentinel = new CliConnection(address, transport, timeout)) {
            for (Login login : logins) {
                sentinel.login(login);
                replies.clear();
                for (List<String> command : MasterClaim.queries(ByteText.encode(name), "REPLICAS")) {
                    replies.add(toReply(sentinel.call(command)));
                }
                if (!String.valueOf(replies.getLast().text()).startsWith("NOAUTH")) {
                    break;
                }
            }
            String seed = String.valueOf(replies.getLast().text()).contains("No such master")
                    ? InfoFields.parse(
                                    sentinel.call(List.of("INFO", "sentinel")).text())
                            .text(ShardedGroups.SEED_FIELD)
                    : "";
            return seed.isEmpty()
                    ? new View(MasterClaim.parse(replies), SentinelEntry.allIn(replies.getLast()), false)
                    : new View(new MasterClaim<>(endpointOf(seed), 0), List.of(), true);
        } catch (IOException failure) {
            String cause = String.valueOf(failure.getMessage());
            throw new CompletionException(
                    cause.contains(address + ": ") ? failure : new IOException(address + ": " + cause, failure));
        }
    }

    /** Converts a raw reply for the parsers. */
    public static Reply toReply(Frame frame) {
        if (!frame.elements().isEmpty()) {
            return new Reply.Array(
                    frame.elements().stream().map(SentinelLookup::toReply).toList());
        }
        return frame.isError() ? new Reply.Error(frame.text()) : new Reply.Bulk(ByteText.bytes(frame.text()));
    }

    private IOException notFound(List<Throwable> failures) {
        String causes = failures.stream().map(Throwable::getMessage).collect(Collectors.joining("; "));
        String remedy = failures.stream().anyMatch(failure -> kindOf(failure) == ErrorKind.LOGIN)
                ? "\nPass the sentinels' password with --sentinel-password-file, and the master's with --password-file."
                : "";
        return new IOException("cannot find the master '" + name + "': " + causes + remedy);
    }

    /** After an error reply, the message of the root cause starts with that reply. */
    private static ErrorKind kindOf(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? ErrorKind.of(String.valueOf(failure.getMessage())) : kindOf(cause);
    }
}
