package dev.vedette.system.clients;

import dev.vedette.testkit.Certificates;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection settings.
 *
 * @param certificates the CA to trust, or null without TLS
 */
record Sentinels(List<Integer> ports, @Nullable Certificates certificates) {}
