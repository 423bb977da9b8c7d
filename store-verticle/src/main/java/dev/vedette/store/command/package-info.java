/**
 * Command declarations, the command table and the dispatcher. The command families are in {@code family}.
 *
 * <p>Input: a session and its arguments. Output, all through {@link dev.vedette.store.command.Call}: a reply, keyspace
 * changes, and notifications to WATCH, blocked clients, subscribers and the change stream. Thread: the store's event
 * loop.
 *
 * <p>Each family class, such as {@code string/StringCommands}, has a {@code FAMILY} list that declares every command's
 * name, summary, arity, flags, ACL categories, key positions and handler. Register a new family in {@code
 * dev.vedette.store.Families}.
 */
@NullMarked
package dev.vedette.store.command;

import org.jspecify.annotations.NullMarked;
