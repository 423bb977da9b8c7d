/** Tests of the server commands. */
@NullMarked
package dev.vedette.store.family.server;

import org.jspecify.annotations.NullMarked;
