package dev.vedette.search.cluster;

import dev.vedette.commands.Args;
import dev.vedette.search.limits.SearchException;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.ByteText;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs a handler that replies OK or an error as part of another call, and returns the reply instead of sending it. */
final class CapturedCall {

    private final ModuleCall outer;
    private final String name;
    private final Args args;
    private final BiPredicate<byte[], Boolean> access;
    private @Nullable String error;
    private boolean changed;
    private boolean propagated;

    private CapturedCall(ModuleCall outer, String name, Args args, BiPredicate<byte[], Boolean> access) {
        this.access = access;
        this.outer = outer;
        this.name = name;
        this.args = args;
    }

    /**
     * Returns the handler's error as ordinary text, or null for OK. Replicas and the AOF receive the inner command.
     *
     * @param name the inner command's name in lower case
     * @param access replaces {@link ModuleCall#mayAccessPrefix}
     */
    static @Nullable String run(
            ModuleCall outer,
            String name,
            Args args,
            BiPredicate<byte[], Boolean> access,
            Consumer<ModuleCall> handler) {
        CapturedCall inner = new CapturedCall(outer, name, args, access);
        try {
            handler.accept(proxy(ModuleCall.class, (self, method, arguments) -> inner.onCall(method, arguments)));
        } catch (SearchException refused) {
            return refused.reply();
        }
        if (inner.changed && !inner.propagated) {
            outer.propagate(args.toArrays());
        }
        return inner.error;
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private @Nullable Object onCall(Method method, Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "commandName" -> name;
            case "args" -> args;
            case "argc" -> args.count();
            case "mayBlock" -> false;
            case "mayAccessPrefix" -> access.test((byte[]) arguments[0], (Boolean) arguments[1]);
            case "failed" -> error != null;
            case "fail" -> onReply(method, arguments);
            case "out" -> proxy(ReplyWriter.class, (self, write, values) -> onReply(write, values));
            default -> delegate(method, arguments);
        };
    }

    private @Nullable Object onReply(Method method, Object[] arguments) {
        switch (method.getName()) {
            case "ok" -> {}
            case "fail", "error" -> error = ByteText.decode((String) arguments[0]);
            default -> throw new UnsupportedOperationException(name + " must reply OK or an error");
        }
        return null;
    }

    private @Nullable Object delegate(Method method, Object[] arguments) throws Throwable {
        if (method.getParameterCount() > 0 && method.getParameterTypes()[0] == int.class) {
            throw new UnsupportedOperationException(method.getName() + " would read an argument of the outer command");
        }
        changed |= method.getName().equals("definitionsChanged");
        propagated |= method.getName().equals("propagate");
        try {
            return method.invoke(outer, arguments);
        } catch (InvocationTargetException failure) {
            throw failure.getTargetException();
        }
    }
}
