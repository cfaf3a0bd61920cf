import { extractPhysical } from '@tikv-client/codec';
import { UndeterminedError } from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { silentLogger } from '@tikv-client/runtime';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createTxnClient } from '../src/index.js';
import type { Transaction } from '../src/index.js';
import { PercolatorModel } from './percolator-model.js';
import type { Answer, Seen } from './scripted-stores.js';
import { ScriptedStores, text } from './scripted-stores.js';

const keys = ['a', 'b', 'm', 'n', 'x'];
const steps = ['put', 'insert', 'delete', 'lock', 'lock two', 'commit', 'rollback'] as const;
const step = fc.record({
  txn: fc.nat(2),
  do: fc.constantFrom(...steps, 'put' as const, 'put' as const),
  key: fc.nat(keys.length - 1),
});
/** The faults of successive requests. Later requests are served. */
const faults = fc.array(fc.constantFrom('serve', 'serve', 'serve', 'serve', 'fail', 'lose', 'regroup'), {
  maxLength: 40,
  size: 'max',
});

/** One transaction as its caller sees it. */
interface CallerView {
  readonly txn: Transaction;
  /** '' for what was deleted. */
  readonly writes: Map<string, string>;
  /** Keys that were locked at their newest state. */
  readonly locked: Set<string>;
  committed: boolean | undefined;
}

/** Throws for a request that no store should ever see. */
function checkRequest(model: PercolatorModel, now: bigint, { command, request }: Seen): void {
  if (command !== 'KvPessimisticLock' && command !== 'KvPrewrite') return;
  const { startVersion, lockTtl, primaryLock, mutations } = request as unknown as kvrpcpb.PrewriteRequest;
  const ageMs = extractPhysical(now) - extractPhysical(startVersion);
  // A TTL counts from the start of the transaction, not from now.
  if (Number(lockTtl) < ageMs + 2000) throw new Error(`a lock that lives for ${lockTtl} of ${ageMs} ms`);
  const isLocked = model.locks.get(text(primaryLock) ?? '')?.startTs === startVersion;
  const isHere = mutations.some(({ key }) => Buffer.compare(key, primaryLock) === 0);
  // A client that encountered such a lock would treat its transaction as dead.
  if (command === 'KvPessimisticLock' && !isLocked && !isHere) throw new Error('a primary that is not locked');
}

test('under any faults, a transaction is atomic, matches its reported outcome, and holds no locks afterwards', async () => {
  const seen = { committed: 0, rolledBack: 0, undetermined: 0 };
  await fc.assert(
    fc.asyncProperty(
      fc.tuple(fc.boolean(), fc.boolean(), fc.boolean()),
      fc.array(step, { maxLength: 30, size: 'max' }),
      faults,
      fc.record({ asyncCommit: fc.boolean(), onePhaseCommit: fc.boolean() }),
      async (pessimistic, plan, given, ways) => {
        const left = [...given];
        const wrong: unknown[] = [];
        const serve = (request: Seen): Answer => {
          try {
            checkRequest(model, on.now(), request);
          } catch (error) {
            wrong.push(error);
          }
          const fate = left.shift() ?? 'serve';
          if (fate === 'regroup') return 'regroup';
          if (fate === 'fail') return new Error('not reached');
          const answer = model.serve(request);
          return fate === 'lose' ? new Error('no answer') : answer;
        };
        const on = new ScriptedStores(['h', 'u'], serve);
        const model = new PercolatorModel(() => on.now());
        const { clock, random, oracle, requester } = on;
        const deps = { requester, oracle, clock, random, logger: silentLogger };
        const client = createTxnClient({ warnOnLeak: false, ...ways }, deps);
        const all: CallerView[] = [];
        for (const isPessimistic of pessimistic) {
          const txn = await on.run(client.begin({ mode: isPessimistic ? 'pessimistic' : 'optimistic' }));
          all.push({ txn, writes: new Map(), locked: new Set(), committed: undefined });
        }
        const end = async (told: CallerView, how: 'commit' | 'rollback'): Promise<void> => {
          if (told.txn.state !== 'active') return;
          try {
            await on.run<unknown>(how === 'commit' ? told.txn.commit() : told.txn.rollback());
            told.committed = how === 'commit';
            seen[told.committed ? 'committed' : 'rolledBack'] += 1;
          } catch (error) {
            told.committed = error instanceof UndeterminedError ? undefined : false;
            seen[error instanceof UndeterminedError ? 'undetermined' : 'rolledBack'] += 1;
          }
        };
        for (const [index, one] of plan.entries()) {
          const told = all[one.txn] as CallerView;
          const key = keys[one.key] ?? '';
          const value = `${one.txn}.${index}`;
          const { txn } = told;
          if (txn.state !== 'active') continue;
          const written = (as: string) => (): void => void told.writes.set(key, as);
          const attempt = async (work: () => void): Promise<void> => on.run(Promise.resolve().then(work));
          if (one.do === 'put') await attempt(() => txn.put(key, value)).then(written(value), () => undefined);
          else if (one.do === 'insert')
            await attempt(() => txn.insert(key, value)).then(written(value), () => undefined);
          else if (one.do === 'delete') await attempt(() => txn.delete(key)).then(written(''), () => undefined);
          else if (one.do === 'commit' || one.do === 'rollback') await end(told, one.do);
          else {
            const wanted = one.do === 'lock' ? [key] : [key, keys[(one.key + 2) % keys.length] ?? ''];
            const locked = (): void => wanted.forEach((name) => told.locked.add(name));
            await on.run(txn.lockKeys(wanted, { noWait: true })).then(locked, () => undefined);
          }
        }
        for (const told of all) await end(told, 'commit');
        left.length = 0;
        for (const told of all) {
          told.committed ??= (await on.run(told.txn.outcome({ timeoutMs: 60_000 }))).kind === 'committed';
        }
        await on.run(client.backgroundIdle());
        expect([wrong, client.debugSnapshot().heartbeats]).toEqual([[], 0]);
        // The next transaction resolves any locks that the clean-up missed, and waits at most for their TTL.
        const sweep = await on.run(client.begin({ mode: 'pessimistic' }));
        await on.run(sweep.lockKeys(keys));
        await on.run(sweep.rollback());
        expect([...model.locks]).toEqual([]);
        for (const { txn, writes, locked, committed } of all) {
          for (const key of keys) {
            const versions = model.versions.get(key) ?? [];
            const own = versions.find(({ startTs }) => startTs === txn.startTs);
            const expected = committed === true ? (writes.get(key) ?? '') : '';
            expect([key, own?.value ?? '']).toEqual([key, expected]);
            if (own === undefined || expected === '' || (txn.mode === 'pessimistic' && locked.has(key))) continue;
            const unseen = versions.filter(({ commitTs }) => commitTs > txn.startTs && commitTs < own.commitTs);
            expect(unseen).toEqual([]);
          }
        }
        await on.run(client.close());
      },
    ),
    { seed: 20_261_218, numRuns: 200 },
  );
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(20);
});
