/** Tests of the change stream and what is known of replication. */
@NullMarked
package dev.vedette.store.state.change;

import org.jspecify.annotations.NullMarked;
