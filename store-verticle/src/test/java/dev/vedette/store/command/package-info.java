/** Tests of properties that all commands share. */
@NullMarked
package dev.vedette.store.command;

import org.jspecify.annotations.NullMarked;
