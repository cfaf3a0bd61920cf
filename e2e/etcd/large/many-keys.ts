import { etcdserverpb as rpc, kvMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import { MemberProcesses } from '../kill/member-processes.js';
import { EtcdCalls, inParallel, isTimeout } from './etcd-calls.js';
import type { Outcome } from './outcome.js';

const putsPerTxn = 100;
const keyOf = (at: number): Uint8Array => Buffer.from(`key/${String(at).padStart(8, '0')}`);

/** Concurrent reads, each over all keys. */
const longReads: readonly Partial<rpc.RangeRequest>[] = [
  {},
  {},
  {},
  { keysOnly: true },
  { countOnly: true },
  { sortTarget: rpc.RangeRequest_SortTarget.VALUE, sortOrder: rpc.RangeRequest_SortOrder.DESCEND },
  { sortTarget: rpc.RangeRequest_SortTarget.MOD, limit: 10n },
  { minModRevision: 100n, limit: 10n },
];

/**
 * Makes three members compact, defragment, snapshot, hash and return all their data while small writes continue. The
 * leader must not change meanwhile.
 */
export async function manyKeys(command: readonly string[], engine: string, count: number): Promise<Outcome> {
  const members = await MemberProcesses.start(command, 3, { engine, 'quota-backend-bytes': '-1' });
  const notes: string[] = [];
  const all = members.endpoints.map((endpoint) => new EtcdCalls(endpoint));
  try {
    const leader = all[(await members.leader()) ?? 0]!;
    const write = (round: number, keys: number): Promise<void> =>
      inParallel(keys / putsPerTxn, 8, async (txn) => {
        const success = Array.from({ length: putsPerTxn }, (_, at) => {
          const requestPut = { key: keyOf(txn * putsPerTxn + at), value: Buffer.from(`round ${round}`.repeat(5)) };
          return { request: { $case: 'requestPut' as const, requestPut } };
        });
        await leader.call(kvMethods.Txn, { success });
      });
    const begun = systemClock.monotonic();
    await write(1, count);
    await write(2, count / 2);
    const terms = async (): Promise<string> =>
      (await Promise.all(all.map((member) => member.call(maintenanceMethods.Status, {}))))
        .map(({ raftTerm, leader: lead }) => `${raftTerm} under ${lead}`)
        .join();
    let term = await terms();
    const problems: string[] = [];
    notes.push(`${engine}: ${count} keys and ${count / 2} updates written in ${secondsSince(begun)} s`);

    const range = { key: Buffer.from('key/'), rangeEnd: Buffer.from('key0') };
    const readAll = { request: { $case: 'requestRange' as const, requestRange: range } };
    const putOne = { request: { $case: 'requestPut' as const, requestPut: { key: Buffer.from('one') } } };
    /** Tolerates a server-side timeout of a long write, which the server continues to execute. */
    const orTooLate = async (write: Promise<unknown>): Promise<void> => {
      await write.catch((error: unknown) => {
        if (!isTimeout(error)) throw error;
        notes.push(`${engine}: what follows took longer than the server waits for it`);
      });
    };
    const steps: Readonly<Record<string, () => Promise<unknown>>> = {
      'watch of all that was written': () => leader.watch({ ...range, startRevision: 1n }, count * 1.5),
      compact: async () => {
        const { header } = await leader.call(kvMethods.Range, { key: keyOf(0) });
        await leader.call(kvMethods.Compact, { revision: header!.revision, physical: true });
      },
      defragment: () => Promise.all(all.map((member) => member.call(maintenanceMethods.Defragment, {}))),
      snapshot: () => leader.snapshot(),
      hash: () => Promise.all(all.map((member) => member.call(maintenanceMethods.HashKV, {}))),
      [`${longReads.length} reads of all keys at once`]: () => {
        return Promise.all(longReads.map((request) => leader.size(kvMethods.Range, { ...range, ...request })));
      },
      'read of all keys through the gateway': async () => {
        const body = JSON.stringify({
          key: range.key.toString('base64'),
          range_end: range.rangeEnd.toString('base64'),
        });
        const response = await fetch(`http://${members.endpoints[all.indexOf(leader)]}/v3/kv/range`, {
          method: 'POST',
          body,
        });
        for await (const part of response.body!) void part;
      },
      'read of all keys in a transaction': () => leader.size(kvMethods.Txn, { success: [readAll] }),
      'read of all keys in a transaction that writes': () =>
        orTooLate(leader.size(kvMethods.Txn, { success: [readAll, putOne] })),
      'deletion of all keys, which are returned': async () => {
        await orTooLate(leader.size(kvMethods.DeleteRange, { ...range, prevKv: true }));
        const { count: left } = await leader.callWithRetry(kvMethods.Range, { ...range, countOnly: true });
        if (left > 0n) throw new Error(`${left} keys are left`);
      },
    };
    for (const [name, step] of Object.entries(steps)) {
      const start = systemClock.monotonic();
      try {
        const longest = await slowestPutDuring(step, leader);
        notes.push(
          `${engine}: ${name} in ${secondsSince(start)} s; the slowest write meanwhile ${longest.toFixed(0)} ms`,
        );
      } catch (error) {
        problems.push(`${name} failed: ${String(error)}`);
      }
      const termAfter = await terms();
      if (termAfter !== term) problems.push(`${name}: the term and its leader changed, ${term} became ${termAfter}`);
      term = termAfter;
    }
    const { header } = await leader.callWithRetry(kvMethods.Range, { key: keyOf(0) });
    const hashes = await Promise.all(
      all.map(async (member) => {
        // A linearizable read makes the member catch up to the revision.
        await member.callWithRetry(kvMethods.Range, { key: keyOf(0) });
        const { hash } = await member.call(maintenanceMethods.HashKV, { revision: header!.revision });
        return hash;
      }),
    );
    if (problems.length > 0) return { notes, failure: `${engine}: ${problems.join('; ')}` };
    if (new Set(hashes).size !== 1) return { notes, failure: `${engine}: members hash ${hashes.join(', ')}` };
    return { notes, failure: undefined };
  } finally {
    for (const calls of all) calls.close();
    await members.stop();
  }
}

/** Writes a key repeatedly until `step` has finished, and returns the highest latency in milliseconds. */
async function slowestPutDuring(step: () => Promise<unknown>, leader: EtcdCalls): Promise<number> {
  let longest = 0;
  let isOver = false;
  const writes = async (): Promise<void> => {
    while (!isOver) {
      const start = systemClock.monotonic();
      await leader.put('bystander', Buffer.from('x'));
      longest = Math.max(longest, systemClock.monotonic() - start);
      await systemClock.sleep(20);
    }
  };
  await Promise.all([writes(), step().finally(() => (isOver = true))]);
  return longest;
}

function secondsSince(begun: number): string {
  return ((systemClock.monotonic() - begun) / 1_000).toFixed(1);
}
