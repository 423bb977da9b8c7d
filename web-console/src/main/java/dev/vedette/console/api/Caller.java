package dev.vedette.console.api;

import io.vertx.ext.web.RoutingContext;
import org.jspecify.annotations.Nullable;

/**
 * Who sent a request.
 *
 * @param name empty for someone who has not logged in
 * @param role what they may do
 */
public record Caller(String name, Role role) {

    private static final String KEY = Caller.class.getName();

    /** Makes this the caller of a request. */
    public void attachTo(RoutingContext context) {
        context.put(KEY, this);
    }

    /** Null if the request needs a login and has none. */
    public static @Nullable Caller of(RoutingContext context) {
        return context.get(KEY);
    }
}
