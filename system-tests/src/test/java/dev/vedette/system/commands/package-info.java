/**
 * Tests of the whole command table, on an in-memory server with all extensions.
 */
@NullMarked
package dev.vedette.system.commands;

import org.jspecify.annotations.NullMarked;
