package dev.vedette.console.api;

import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The user who sent a request, and that user's current role. */
@ApiStatus.Internal
public record Caller(UserId user, Role role) {

    private static final String KEY = Caller.class.getName();
    private static final String ADMITTED = KEY + ".admitted";

    /** Creates a local user; the name is empty for anonymous access. */
    public Caller(String name, Role role) {
        this(UserId.local(name), role);
    }

    public String name() {
        return user.name();
    }

    /** Stores the caller in the request, if there is one. {@link #isStillAdmitted} repeats the lookup. */
    public static void attach(RoutingContext context, Supplier<Optional<Caller>> lookup) {
        Optional<Caller> caller = lookup.get();
        caller.ifPresent(known -> context.put(KEY, known));
        context.put(ADMITTED, (BooleanSupplier) () -> lookup.get().equals(caller));
    }

    /** Returns whether the login and role of a long-running request, such as a stream, are unchanged. */
    public static boolean isStillAdmitted(RoutingContext context) {
        return context.<BooleanSupplier>get(ADMITTED).getAsBoolean();
    }

    /** Returns the request's caller, or null if a login is required and missing. */
    public static @Nullable Caller of(RoutingContext context) {
        return context.get(KEY);
    }
}
