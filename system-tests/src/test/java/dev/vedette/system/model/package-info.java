/**
 * Runs seeded sequences of operator actions on a replication group, and compares its data with a model of
 * docs/operating/data-safety.md.
 *
 * <p>{@link Operator} chooses the actions. {@link Group} and {@link Member} apply each action to both the real servers and
 * the model. The model of a dataset is the {@link History} of the writes that produced it. Each sequence runs on one thread.
 */
@NullMarked
package dev.vedette.system.model;

import org.jspecify.annotations.NullMarked;
