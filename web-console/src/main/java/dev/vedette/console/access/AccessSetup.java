package dev.vedette.console.access;

import dev.vedette.console.api.Api;
import dev.vedette.console.api.Role;
import dev.vedette.console.outbound.HttpClients;
import dev.vedette.console.settings.ConsoleSettings;
import dev.vedette.console.settings.OpenIdSettings;
import dev.vedette.file.AtomicFile;
import dev.vedette.file.ConfigurationFile;
import dev.vedette.file.PrivateFiles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Sets up authentication and the audit log. */
public final class AccessSetup {

    private static final String AUDIT_FILE = "console-audit.log";
    private static final String FIRST_USER = "admin";
    private static final String FIRST_PASSWORD_FILE = "console-admin-password";
    private static final long RELOAD_MILLIS = 1000;

    private final Vertx vertx;
    private final ConsoleSettings options;
    private final boolean hasCertificate;
    private final LongSupplier clock;
    private final System.Logger log;
    private final AuditFile audit;
    private final BrowserLogins sessions;
    private String usersProblem = "";

    /** @param hasCertificate whether the console presents a client certificate to the nodes */
    public AccessSetup(
            Vertx vertx, ConsoleSettings options, boolean hasCertificate, LongSupplier clock, System.Logger log) {
        this.vertx = vertx;
        this.options = options;
        this.hasCertificate = hasCertificate;
        this.clock = clock;
        this.log = log;
        this.sessions = new BrowserLogins(vertx, clock);
        this.audit = new AuditFile(vertx, options.besideHistory(AUDIT_FILE), options.needsLogin(), clock, log);
    }

    /**
     * Reads the files and mounts the routes for logins, users and the audit log. Routes added afterwards have access to
     * the caller. Fails if the users file or a configured CA file cannot be read.
     */
    public Future<Api> mount(Router router) {
        return vertx.executeBlocking(() -> {
                    audit.restore();
                    return options.needsLogin() ? openUsers() : new UsersFile(null);
                })
                .compose(users -> mount(router, users));
    }

    private Future<Api> mount(Router router, UsersFile users) {
        Api api = new Api(router, audit, options.readOnly());
        // --read-only protects the nodes. Administrators can still manage the console's users.
        Api own = new Api(router, audit, false);
        PasswordCheck passwords = new PasswordCheck(vertx, users, audit, clock);
        NodePassword nodePassword = new NodePassword(vertx, options, hasCertificate, audit, clock);
        LoginRoutes logins = new LoginRoutes(options, users, passwords, nodePassword, sessions, audit);
        logins.mount(router);
        own.get(
                "/api/audit",
                Role.ADMINISTRATOR,
                request -> Future.succeededFuture(new JsonObject().put("entries", audit.recent())));
        if (options.needsLogin()) {
            new UserRoutes(vertx, users, passwords, logins, audit).mount(own);
            reloadSoon(users);
        }
        OpenIdSettings openId = options.access().openId();
        if (openId == null) {
            return Future.succeededFuture(api);
        }
        return HttpClients.create(vertx, options.outboundCaFiles(), log).map(client -> {
            OpenIdProvider provider = new OpenIdProvider(new ProviderHttp(client), openId, clock);
            new SsoRoutes(provider, openId, options, logins, audit, log).mount(router);
            return api;
        });
    }

    /** Ends all sessions. */
    public void close() {
        sessions.close();
    }

    private UsersFile openUsers() throws IOException {
        UsersFile users = new UsersFile(options.usersFile());
        users.reload();
        if (!users.all().isEmpty()) {
            return users;
        }
        String password = HexFormat.of().formatHex(Tokens.bytes(12));
        // Stored before the user, so that a crash cannot leave an administrator whose password nobody knows.
        Path passwordFile = store((password + "\n").getBytes(StandardCharsets.UTF_8));
        Account first = Account.create(FIRST_USER, Role.ADMINISTRATOR, password);
        try {
            users.put(first);
        } catch (IOException e) {
            if (options.access().usersFile() != null) {
                throw e;
            }
            log.log(
                    System.Logger.Level.WARNING,
                    "Users will be lost on exit; pass a writable --dir. Cause: " + e.getMessage());
            users = new UsersFile(null);
            users.put(first);
        }
        log.log(
                System.Logger.Level.WARNING,
                "Created the initial administrator " + FIRST_USER + ". Read its password, and then delete the file "
                        + passwordFile.toAbsolutePath().normalize());
        return users;
    }

    /** Writes the first password to a private file, because logs have many readers. Without a writable directory, the file is temporary. */
    private Path store(byte[] password) throws IOException {
        Path file = options.besideHistory(FIRST_PASSWORD_FILE);
        if (file != null) {
            try {
                PrivateFiles.createDirectories(
                        Objects.requireNonNull(file.toAbsolutePath().getParent()));
                AtomicFile.write(file, password);
                return file;
            } catch (IOException e) {
                log.log(System.Logger.Level.WARNING, "Cannot write " + file + ": " + ConfigurationFile.reason(e));
            }
        }
        Path temporary = Files.createTempFile(FIRST_PASSWORD_FILE + "-", "");
        temporary.toFile().deleteOnExit();
        return Files.write(temporary, password);
    }

    private void reloadSoon(UsersFile users) {
        vertx.setTimer(
                RELOAD_MILLIS,
                fired -> vertx.executeBlocking(() -> {
                            users.reload();
                            return users;
                        })
                        .onComplete(done -> {
                            String problem =
                                    done.failed() ? String.valueOf(done.cause().getMessage()) : "";
                            if (done.failed() && !problem.equals(usersProblem)) {
                                log.log(
                                        System.Logger.Level.WARNING,
                                        "Could not reload the users file, so the previous users remain: " + problem);
                            }
                            usersProblem = problem;
                            reloadSoon(users);
                        }));
    }

    /** Returns whether the request has a header that a reverse proxy adds. */
    public static boolean isProxied(RoutingContext context) {
        return Stream.of("Forwarded", "X-Forwarded-For", "X-Real-IP", "Via")
                .anyMatch(context.request().headers()::contains);
    }

    /** Returns the TCP peer's address. Forwarding headers are ignored because any client can send them. */
    public static String address(RoutingContext context) {
        SocketAddress peer = context.request().remoteAddress();
        return peer == null ? "" : peer.hostAddress();
    }
}
