// Load with transactions at one isolation level: OPERATION VARIANT IN_FLIGHT SECONDS PD...
import { createTikvClient } from 'tikv-client';
import type { RunOptions, Transaction } from 'tikv-client';
import { closedLoop } from '../measure/closed-loop.js';
import { valueBytes } from '../measure/settings.js';

const [name = '', variant = '', inFlight, seconds, ...pd] = process.argv.slice(2);
const variants: Readonly<Record<string, RunOptions>> = {
  serializable: { isolation: 'serializable' },
  '2pc': { onePhaseCommit: false, asyncCommit: false },
};
const options = { ...variants[variant], maxRetries: 1000 };
const client = await createTikvClient({ pd });
const value = Buffer.alloc(valueBytes);
const anyRoom = (): string => `room/${Math.floor(Math.random() * 4)}/`;

const bodies: Readonly<Record<string, (txn: Transaction, worker: number) => Promise<unknown>>> = {
  'read-only': (txn, worker) => txn.scan({ prefix: `own/${worker}/` }),
  'same-key': async (txn, worker) => txn.put(`own/${worker}/0`, (await txn.get(`own/${worker}/0`)) ?? value),
  async 'scan-write'(txn, worker) {
    await txn.scan({ prefix: `own/${worker}/` });
    txn.put(`result/${worker}`, value);
  },
  ranges: book,
};

/** Books a room, or cancels a booking if it is full. */
async function book(txn: Transaction, worker: number): Promise<void> {
  const prefix = rooms[worker] ?? '';
  if (variant === 'guard-key') await txn.lockKeys([`guard/${prefix}`]);
  const [first, , third] = await txn.scan({ prefix });
  if (first !== undefined && third !== undefined) txn.delete(first.key);
  else txn.put(`${prefix}${worker}`, value);
}

/** Each worker's current room, which stays the same across retries. */
const rooms: string[] = [];
const workers = Number(inFlight);
await client.runTransaction(async (txn) => {
  for (let at = 0; at < workers * 10; at += 1) txn.put(`own/${Math.floor(at / 10)}/${at % 10}`, value);
});
const body = bodies[name] ?? book;
const transact = (worker: number): Promise<unknown> => {
  rooms[worker] = anyRoom();
  return client.runTransaction((txn) => body(txn, worker), options);
};

const writers = { areRunning: name === 'readers' };
const writing = Array.from({ length: workers }, async (_, worker) => {
  while (writers.areRunning) await transact(worker);
});
const measurement = writers.areRunning
  ? await closedLoop(1, Number(seconds), () => client.runTransaction((txn) => txn.scan({ prefix: anyRoom() })))
  : await closedLoop(workers, Number(seconds), transact);
writers.areRunning = false;
await Promise.all(writing);
process.stdout.write(`${JSON.stringify(measurement)}\n`);
await client.close();
