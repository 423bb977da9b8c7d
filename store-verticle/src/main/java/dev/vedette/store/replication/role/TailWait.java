package dev.vedette.store.replication.role;

import dev.vedette.store.command.Call;
import dev.vedette.store.command.DeferredCall;

/** Blocks a REPLCONF TAIL client while the replication verticle reads the backlog. */
public final class TailWait extends DeferredCall {

    public TailWait(Call call) {
        super(call, Work.ADMIN);
    }
}
