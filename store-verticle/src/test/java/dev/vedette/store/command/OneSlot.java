package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.store.state.session.Session;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Serves every key, and puts only {@code k} in slot 0. */
public final class OneSlot implements Routing {
    @Override
    public @Nullable String refusal(Session session, Command command, Args args, long flags) {
        List<Args> all = args.is(0, "exec") && session.transaction() != null
                ? session.transaction().queued()
                : List.of(args);
        boolean held =
                all.stream().anyMatch(each -> IntStream.range(1, each.count()).anyMatch(i -> each.is(i, "k")));
        session.routeTo(held ? 0 : 1);
        return null;
    }

    @Override
    public @Nullable String scriptRefusal(Session caller, Command command, Args args, boolean crossSlot) {
        return null;
    }

    @Override
    public boolean movesKeyByKey(int slot) {
        return false;
    }
}
