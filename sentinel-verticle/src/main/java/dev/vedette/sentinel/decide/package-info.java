/**
 * The Sentinel state machine as a pure function: {@code step(rules, state, event) -> (state, effects)}. This package uses
 * no clock, random generator, socket, Vert.x or Hazelcast. The same arguments always give the same result, so a
 * simulation can be replayed from its seed.
 *
 * <p>Input: {@link dev.vedette.sentinel.decide.Event}s, one at a time. Output: {@link
 * dev.vedette.sentinel.decide.Effect}s, which the caller executes in order. The state is immutable, and the package owns
 * no thread.
 *
 * <h2>Classes, in data-flow order</h2>
 *
 * <table>
 *   <caption>Responsibilities</caption>
 *   <tr><td>{@link dev.vedette.sentinel.decide.Sentinel}</td><td>event dispatch and the order of the rules</td></tr>
 *   <tr><td>{@code Tilt}</td><td>pauses of this process</td></tr>
 *   <tr><td>{@code Probing}</td><td>connections; scheduling of PING, INFO and hello</td></tr>
 *   <tr><td>{@code AddressChanges}</td><td>a new IP for a known host name</td></tr>
 *   <tr><td>{@code Discovery}</td><td>INFO replies: replicas, roles, reboots, failover progress</td></tr>
 *   <tr><td>{@code Hellos}</td><td>hellos and bus announcements: sentinels, epochs, configurations</td></tr>
 *   <tr><td>{@code LostData}</td><td>detecting a master that restarted without its data</td></tr>
 *   <tr><td>{@code ReplicationCycle}</td><td>detecting a master that replicates from its own replica</td></tr>
 *   <tr><td>{@code FailureDetection}</td><td>SDOWN, ODOWN and is-master-down-by-addr</td></tr>
 *   <tr><td>{@code Election}</td><td>leader election</td></tr>
 *   <tr><td>{@code QuorumFailover}</td><td>replaces elections and the adoption of hellos in quorum mode</td></tr>
 *   <tr><td>{@code FailoverSteps}</td><td>the failover transitions in the table below</td></tr>
 *   <tr><td>{@code HandoverSteps}</td><td>the master's part in a planned failover</td></tr>
 *   <tr><td>{@code PausedPromotion}</td><td>a planned failover to a replica that FAILOVER cannot reach</td></tr>
 *   <tr><td>{@code ReplicaHistory}</td><td>whether a replica's data may replace the master's</td></tr>
 *   <tr><td>{@code FailoverViability}</td><td>whether a failover would help</td></tr>
 *   <tr><td>{@code Selection}</td><td>selecting the replica to promote</td></tr>
 *   <tr><td>{@code Switch}</td><td>changing the master's address</td></tr>
 *   <tr><td>{@code Reconciliation}</td><td>reconfiguring nodes with the wrong role or master</td></tr>
 *   <tr><td>{@code Commands}</td><td>SENTINEL commands that change state</td></tr>
 *   <tr><td>{@link dev.vedette.sentinel.decide.Persisted}</td><td>the state that survives a restart</td></tr>
 *   <tr><td>{@link dev.vedette.sentinel.decide.FailedSaveFilter}</td><td>filtering effects after a failed save</td></tr>
 * </table>
 *
 * <h2>Failover states</h2>
 *
 * <p>The leader's <em>mandate</em> is the time after the start of its election in which it may promote a replica.
 *
 * <table>
 *   <caption>Transitions of {@link dev.vedette.sentinel.decide.Failover.State}</caption>
 *   <tr><th>from</th><th>condition</th><th>to</th><th>events</th></tr>
 *   <tr><td>NONE</td><td>ODOWN, and no back-off is running</td><td>WAIT_START</td>
 *       <td>+new-epoch +try-failover +vote-for-leader</td></tr>
 *   <tr><td>NONE</td><td>SENTINEL FAILOVER</td><td>WAIT_START</td>
 *       <td>+new-epoch +try-failover +vote-for-leader</td></tr>
 *   <tr><td>NONE</td><td>ODOWN, and no replica is worth promoting</td><td>NONE</td>
 *       <td>-failover-abort-no-good-slave, once</td></tr>
 *   <tr><td>WAIT_START</td><td>max(quorum, majority) votes, or forced; COORDINATED waits for that many replies</td><td>SELECT_SLAVE</td>
 *       <td>+elected-leader +failover-state-select-slave</td></tr>
 *   <tr><td>WAIT_START</td><td>election lost or timed out, or voted for another candidate</td><td>NONE</td>
 *       <td>-failover-abort-not-elected</td></tr>
 *   <tr><td>WAIT_START, SELECT_SLAVE, SEND_SLAVEOF_NOONE</td><td>the config file cannot be saved</td><td>NONE</td>
 *       <td>-failover-abort-not-elected</td></tr>
 *   <tr><td>WAIT_START, SELECT_SLAVE, SEND_SLAVEOF_NOONE</td><td>the master is up again</td><td>NONE</td>
 *       <td>-failover-abort-master-is-back</td></tr>
 *   <tr><td>SELECT_SLAVE</td><td>fresh INFO from every eligible replica, or 1 s has passed</td>
 *       <td>SEND_SLAVEOF_NOONE</td><td>+selected-slave +failover-state-send-slaveof-noone</td></tr>
 *   <tr><td>SELECT_SLAVE</td><td>the master is in a replication cycle and has every write, so it is restored</td><td>NONE</td>
 *       <td>-failover-abort-master-is-back</td></tr>
 *   <tr><td>SELECT_SLAVE</td><td>no suitable replica, or the mandate expired</td><td>NONE</td>
 *       <td>-failover-abort-no-good-slave</td></tr>
 *   <tr><td>WAIT_PROMOTION</td><td>the master became unreachable during FAILOVER</td><td>SELECT_SLAVE</td>
 *       <td>+failover-state-select-slave</td></tr>
 *   <tr><td>SEND_SLAVEOF_NOONE, WAIT_PROMOTION</td><td>the master refused FAILOVER, or COORDINATED cannot use it</td><td>NONE</td>
 *       <td>-failover-abort-no-handover</td></tr>
 *   <tr><td>SEND_SLAVEOF_NOONE</td><td>the replica is connected</td><td>WAIT_PROMOTION</td>
 *       <td>+failover-state-wait-promotion</td></tr>
 *   <tr><td>SEND_SLAVEOF_NOONE, WAIT_PROMOTION</td><td>the replica is down or has restarted, or mandate or failover-timeout expired</td>
 *       <td>NONE</td><td>-failover-abort-slave-timeout</td></tr>
 *   <tr><td>WAIT_PROMOTION</td><td>the replica reports role:master</td><td>RECONF_SLAVES</td>
 *       <td>+promoted-slave +failover-state-reconf-slaves +switch-master</td></tr>
 *   <tr><td>RECONF_SLAVES</td><td>all live replicas are reconfigured, the new master is down, or failover-timeout</td>
 *       <td>UPDATE_CONFIG</td><td>+failover-end(-for-timeout)</td></tr>
 *   <tr><td>UPDATE_CONFIG</td><td>immediately</td><td>NONE</td><td>+slave ...</td></tr>
 *   <tr><td>any</td><td>a configuration with a higher epoch arrives</td><td>NONE</td>
 *       <td>+config-update-from +switch-master</td></tr>
 * </table>
 *
 * <p>In quorum mode, the Raft leader leaves NONE before the other voters, WAIT_START needs no votes, the promotion is
 * {@link dev.vedette.sentinel.decide.Effect.Promote}, and a map ends WAIT_PROMOTION. The invariants below are those of
 * the classic mode.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>A sentinel casts at most one vote per master and epoch, and fsyncs it before sending it: any change to {@link
 *       dev.vedette.sentinel.decide.Persisted} makes {@link dev.vedette.sentinel.decide.Effect.Persist} the step's first
 *       effect. No vote is cast while the config file cannot be saved.
 *   <li>A leader has max(quorum, majority of all known sentinels) votes in its epoch, so an epoch has at most one
 *       leader. Only SENTINEL FAILOVER proceeds without these votes; {@code Switch} resolves a resulting conflict.
 *   <li>Epochs never decrease. Apart from that conflict, only a higher epoch replaces a configuration.
 *   <li>Only the leader sends SLAVEOF NO ONE, and only within its mandate. The mandate expires before its voters may
 *       start their own election.
 * </ul>
 *
 * <h2>Why failover is faster than in Redis 7.0</h2>
 *
 * <ul>
 *   <li>The down-after timer starts at the first unanswered PING or at the loss of the connection, and is checked in the
 *       millisecond in which it expires. All sentinels detect a failure together, then start elections in staggered order.
 *   <li>Replies are processed on arrival, not at the next tick, and INFO is pipelined after each SLAVEOF. A failover
 *       takes only a few round trips after ODOWN.
 *   <li>+switch-master, hellos and the bus announcement are sent as soon as the promotion is seen. Redis's leader
 *       reports +switch-master only after it has reconfigured all replicas.
 *   <li>An election that nobody has won is retried within a few seconds, not after twice the failover-timeout.
 *   <li>If the leader, the selected replica or the new master fails, the next attempt does not wait for the
 *       failover-timeout.
 *   <li>Connections stay open across a master switch.
 *   <li>The old master is demoted on first contact if a majority has recently confirmed the current epoch.
 * </ul>
 *
 * <h2>Modified copies of records</h2>
 *
 * <p>Java cannot copy a record with one component changed. Each large record therefore has a private, mutable {@code
 * Draft} class with the same fields. {@code with(draft -> ...)} copies the record into a draft, applies the change and
 * builds a new record. An update names only the fields that it changes, and a draft never escapes its record.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.sentinel.decide;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
