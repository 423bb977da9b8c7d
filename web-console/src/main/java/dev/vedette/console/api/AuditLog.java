package dev.vedette.console.api;

import dev.vedette.messages.Message;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import org.jetbrains.annotations.ApiStatus;

/** Records the actions of the console's users. */
@FunctionalInterface
@ApiStatus.Internal
public interface AuditLog {

    /**
     * Adds an entry. If auditing is mandatory, fails with a {@link Refusal} when the entry cannot be written.
     *
     * @param context the request, which supplies the client's address
     * @param node empty for an action on the console itself
     * @param action must not contain passwords
     */
    Future<Void> record(RoutingContext context, UserId user, String node, Message action, String outcome);
}
