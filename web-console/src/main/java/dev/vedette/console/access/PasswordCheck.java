package dev.vedette.console.access;

import dev.vedette.console.api.AuditLog;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.UserId;
import dev.vedette.messages.Message;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Checks passwords one at a time on a worker thread, so that a brute-force attack cannot use more than one core. */
final class PasswordCheck {

    private static final int WAITING_MAX = 32;

    private final Vertx vertx;
    private final UsersFile users;
    private final AuditLog audit;
    private final Throttle throttle;
    /**
     * A fast digest of each user's last accepted password. Avoids slow hashing for scripts, which authenticate on every
     * request.
     */
    private final Map<String, String> accepted = new HashMap<>();

    private final String pepper = Tokens.random();
    private Future<?> latest = Future.succeededFuture();
    private int waiting;

    PasswordCheck(Vertx vertx, UsersFile users, AuditLog audit, LongSupplier clock) {
        this.vertx = vertx;
        this.users = users;
        this.audit = audit;
        this.throttle = new Throttle(clock);
    }

    /** Returns the account, or fails with a {@link Refusal} that does not reveal whether the user exists. */
    Future<Account> check(RoutingContext context, String name, String password) {
        if (waiting >= WAITING_MAX) {
            return tooMany();
        }
        waiting++;
        String address = AccessSetup.address(context);
        Future<Account> checked = latest.transform(before -> checkNow(context, address, name, password))
                .andThen(done -> waiting--);
        latest = checked;
        return checked;
    }

    private Future<Account> checkNow(RoutingContext context, String address, String name, String password) {
        if (!throttle.allows(address)) {
            return tooMany();
        }
        Optional<Account> known = users.find(name);
        Account account = known.orElse(Account.DECOY);
        String digest = Tokens.sha256(pepper + account.hash() + password);
        if (digest.equals(accepted.get(name))) {
            return Future.succeededFuture(account);
        }
        return vertx.executeBlocking(() -> account.accepts(password), false).map(right -> {
            if (!right) {
                throttle.failed(address);
                // Do not record an unknown name: it may be a password typed into the wrong field.
                audit.record(
                        context,
                        UserId.local(known.isPresent() ? name : ""),
                        "",
                        Message.of("audit.log-in"),
                        "refused");
                throw new Refusal(401, Message.of("login.wrong"));
            }
            accepted.put(name, digest);
            return account;
        });
    }

    private static Future<Account> tooMany() {
        return Future.failedFuture(new Refusal(429, Message.of("login.throttled")));
    }
}
