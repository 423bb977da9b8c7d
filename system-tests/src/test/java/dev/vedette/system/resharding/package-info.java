/** {@code vedette cluster} and atomic slot migration. */
@NullMarked
package dev.vedette.system.resharding;

import org.jspecify.annotations.NullMarked;
