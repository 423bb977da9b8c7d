package dev.vedette.store.replication.role;

import dev.vedette.store.state.session.EndlessWait;

/** Blocks a REPLCONF TAIL client while the replication verticle reads the backlog. */
public final class TailWait extends EndlessWait {}
