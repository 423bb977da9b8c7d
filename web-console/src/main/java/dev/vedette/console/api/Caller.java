package dev.vedette.console.api;

import io.vertx.ext.web.RoutingContext;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The user who sent a request, and that user's current role. */
@ApiStatus.Internal
public record Caller(UserId user, Role role) {

    private static final String KEY = Caller.class.getName();

    /** Creates a local user; the name is empty for anonymous access. */
    public Caller(String name, Role role) {
        this(UserId.local(name), role);
    }

    public String name() {
        return user.name();
    }

    /** Stores this caller in the request, for {@link #of}. */
    public void attachTo(RoutingContext context) {
        context.put(KEY, this);
    }

    /** Returns the request's caller, or null if a login is required and missing. */
    public static @Nullable Caller of(RoutingContext context) {
        return context.get(KEY);
    }
}
