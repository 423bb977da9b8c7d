/** The continuous backup and the standby group, on real nodes. */
@NullMarked
package dev.vedette.system.recovery;

import org.jspecify.annotations.NullMarked;
