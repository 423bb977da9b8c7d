package dev.vedette.store.role;

import dev.vedette.store.session.EndlessWait;

/** A client of REPLCONF TAIL while the replication verticle reads the backlog for it. */
public final class TailWait extends EndlessWait {}
