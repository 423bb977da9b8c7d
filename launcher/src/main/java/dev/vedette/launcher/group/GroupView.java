package dev.vedette.launcher.group;

import dev.vedette.client.Endpoint;
import java.util.List;

/**
 * A group as one sentinel knows it.
 *
 * @param writeQuorum whether its servers use quorum mode unless they are configured otherwise
 */
record GroupView(Endpoint.Tcp master, long epoch, List<Endpoint.Tcp> replicas, boolean writeQuorum) {}
