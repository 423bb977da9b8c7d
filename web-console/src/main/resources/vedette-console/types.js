// The types of the live state, for JSDoc. The page never loads this file.

/**
 * @typedef {object} Node
 * @property {string} id
 * @property {string} role
 * @property {string} via
 * @property {string} zone
 * @property {boolean} silent
 * @property {number} ops
 * @property {number} memory
 * @property {number} keys
 * @property {number} offset
 * @property {number} lagBytes
 * @property {number} lagSeconds
 */

/** @typedef {{name: string, master: string, level: string, guarded: boolean, members: string[], sentinels: string[]} & GroupHealth} Group */
/** @typedef {{writes: 'yes' | 'no' | 'unknown', codes: string[], criticalHosts: string[], hosts: string[]}} GroupHealth */
/** @typedef {{master: string, members: string[], slotCount: number, slots: [number, number][]}} Shard */
/** @typedef {{name: string, slots: string, source: string, target: string, state: string, started: number, keysCopied: number, keysTotal: number}} Migration */
/** @typedef {{id: string, leader: boolean, unresponsive: boolean}} Voter */
/** @typedef {{state: string, voters: Voter[], assignedSlots: number, shards: Shard[], migrations: Migration[]}} Cluster */
/** @typedef {{level: string, code: string, nodes: string[], messages?: {title: {code: string}}}} Condition */

/**
 * @typedef {object} State
 * @property {Map<string, Node>} nodes
 * @property {Map<string, Record<string, Record<string, string>>>} info INFO by node, section and field.
 * @property {Group[]} families
 * @property {Cluster[]} clusters
 * @property {Condition[]} conditions
 */

export {};
