package dev.vedette.system.clients;

import dev.vedette.testkit.Certificates;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a client is told of a family.
 *
 * @param certificates whose authority to trust; null where the family speaks plain text
 */
record Sentinels(List<Integer> ports, @Nullable Certificates certificates) {}
