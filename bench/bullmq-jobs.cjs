// Adds jobs to a BullMQ queue and exits when a worker has completed all of them. Run by suite/lua.py.
// Usage: node bullmq-jobs.cjs PORT JOBS
'use strict';

const { Queue, Worker } = require('bullmq');

const BATCH = 100;

/**
 * @param {number} port
 * @param {number} jobs a multiple of BATCH
 * @returns {Promise<void>}
 */
async function main(port, jobs) {
  const connection = { host: '127.0.0.1', port };
  const queue = new Queue('bench', { connection, defaultJobOptions: { removeOnComplete: true } });
  const worker = new Worker('bench', async (job) => job.data.user, { connection, concurrency: 50 });
  const finished = new Promise((resolve, reject) => {
    let completed = 0;
    worker.on('completed', () => ++completed === jobs && resolve(undefined));
    worker.on('failed', (_job, error) => reject(error));
    worker.on('error', reject);
  });
  for (let added = 0; added < jobs; added += BATCH) {
    await queue.addBulk(Array.from({ length: BATCH }, (_, i) => ({ name: 'mail', data: { user: added + i } })));
  }
  await finished;
  await worker.close();
  await queue.close();
}

main(Number(process.argv[2]), Number(process.argv[3])).catch((error) => {
  console.error(error);
  process.exit(1);
});
