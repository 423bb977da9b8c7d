/**
 * The dispatch framework: admission, execution, blocking and statistics of commands. It knows no command family.
 *
 * <p>Input: a session and its arguments. Output, all through {@link dev.vedette.store.command.Call}: a reply, keyspace
 * changes, and notifications to WATCH, blocked clients, subscribers and the change stream. Thread: the store's event
 * loop.
 */
@NullMarked
package dev.vedette.store.command;

import org.jspecify.annotations.NullMarked;
