/**
 * Operations on a family: failover, saving, pausing writes, taking replicas out and adding them.
 *
 * <pre>
 *   Survey         asks the nodes, and only reads     -> Situation
 *   FailoverPlan,
 *   RoutinePlans   pure functions of a Situation      -> Plan: checks, steps, effects
 *   PlanRun        sends exactly the plan's commands
 * </pre>
 *
 * A rehearsal stops at the plan. A run makes the plan anew and goes ahead only if it is the one that was agreed to.
 *
 * <p>Thread: the console's event loop.
 */
@NullMarked
package dev.vedette.console.operate;

import org.jspecify.annotations.NullMarked;
