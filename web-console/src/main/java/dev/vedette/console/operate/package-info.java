/**
 * Operations on a replication group: failover, saving, pausing writes, and excluding or adding replicas.
 *
 * <pre>
 *   Survey         queries the nodes, read-only       -> Situation
 *   FailoverPlan,
 *   RoutinePlans   pure functions of a Situation      -> Plan: checks, steps, effects
 *   PlanRun        sends exactly the plan's commands
 * </pre>
 *
 * A dry run returns the plan. A real run rebuilds the plan and proceeds only if it equals the one that the operator
 * confirmed.
 *
 * <p>Thread: the console's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.operate;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
