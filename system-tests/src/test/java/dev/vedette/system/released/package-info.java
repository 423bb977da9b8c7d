/**
 * Opens the files that released versions wrote. Each archive in {@code src/test/resources/released} is named after the commit
 * that wrote it, and never changes. Add an archive with each release that has a new stored format.
 *
 * <pre>
 *   dump.rdb, appendonlydir/, backup.rdb   one dataset with a function library; the AOF is as a crash left it
 *   digest                                 that dataset's DEBUG DIGEST
 *   commands, directives                   the names that the version accepted
 *   sentinel.conf                          rewritten by a sentinel after a failover
 *   lost-writes-*.resp                     saved by a replaced master
 *   console/                               users, audit log, failovers, chart data, alerts and events
 *   quorum/, cluster/, cluster-backup/     stopped deployments with the keys k1 to k300; directories are named by port
 * </pre>
 *
 * <p>The archive of d3358ee has only search indexes: a dump, an AOF, and a cluster whose first shard has missed some changes.
 */
@NullMarked
package dev.vedette.system.released;

import org.jspecify.annotations.NullMarked;
