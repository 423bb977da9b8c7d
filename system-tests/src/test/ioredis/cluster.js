// Runs one command per input line on an ioredis cluster client, and prints "ok REPLY" or "failed REASON" for each.
"use strict";

const readline = require("node:readline");
const { Cluster } = require("ioredis");

const { hostname: host, port, password } = new URL(process.argv[2]);
const cluster = new Cluster([{ host, port }], { redisOptions: { password, commandTimeout: Number(process.argv[3]) } });
cluster.on("error", (error) => process.stderr.write(`${error}\n`));

readline.createInterface({ input: process.stdin }).on("line", async (line) => {
  const [command, ...args] = line.split(" ");
  try {
    process.stdout.write(`ok ${await cluster.call(command, ...args)}\n`);
  } catch (error) {
    process.stdout.write(`failed ${String(error).replaceAll("\n", " ")}\n`);
  }
});
