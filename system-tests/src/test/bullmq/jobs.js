// A BullMQ producer and worker with default settings. ScriptQueue.java describes the arguments and the output.
"use strict";

const { existsSync } = require("node:fs");
const { setTimeout: delay } = require("node:timers/promises");
const { Queue, Worker } = require("bullmq");
const { Cluster } = require("ioredis");

const [mode, stopFile, ...addresses] = process.argv.slice(2);
const seeds = addresses.map((port) => ({ host: "127.0.0.1", port: Number(port) }));

/** @returns {import("bullmq").ConnectionOptions} */
function connection() {
  if (mode === "url") {
    return { url: addresses[0] };
  }
  return mode === "cluster" ? new Cluster(seeds) : { name: "mymaster", sentinels: seeds };
}

/**
 * Adds jobs until the stop file exists. A failure ends the process.
 * @param {Queue} queue
 * @returns {Promise<void>}
 */
async function produce(queue) {
  for (let number = 0; !existsSync(stopFile); number++) {
    await queue.add("job", { number });
    console.log(`added ${number}`);
    await delay(20);
  }
  console.log("stopped");
}

new Worker("{bull}", async (job) => console.log(`done ${job.data.number}`), { connection: connection() });
produce(new Queue("{bull}", { connection: connection() }));
