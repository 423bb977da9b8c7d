/**
 * Tests of the whole command table, on an in-memory server with all extensions, and the generator of the command reference.
 */
@NullMarked
package dev.vedette.system.commands;

import org.jspecify.annotations.NullMarked;
