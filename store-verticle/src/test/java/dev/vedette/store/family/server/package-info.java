/** Tests of the commands that concern the server as a whole. */
@NullMarked
package dev.vedette.store.family.server;

import org.jspecify.annotations.NullMarked;
