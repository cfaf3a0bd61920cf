import { createMemoryEngine, WriteBatch } from '@tikv-client/engine';
import { expect, test } from 'vitest';
import { encodeLock, encodeLockRecord } from '../mvcc/lock-codec.js';
import type { Lock } from '../mvcc/lock.js';
import { mayStillWrite, oldestOfLocks, oldestWritingLock } from './oldest-lock.js';

const base: Lock = {
  kind: 'put',
  primary: Uint8Array.of(1),
  startTs: 0n,
  ttlMs: 1n,
  shortValue: undefined,
  forUpdateTs: 0n,
  txnSize: 1n,
  minCommitTs: 0n,
  useAsyncCommit: false,
  secondaries: [],
  rollbackTs: [],
  generation: 0n,
  lockedWithConflict: false,
  useOnePc: false,
  txnSource: 0n,
};

const key = (at: number): Buffer => Buffer.of(at);

function engineWith(locks: readonly Pick<Lock, 'kind' | 'startTs'>[]) {
  const engine = createMemoryEngine({ families: ['default', 'lock', 'write'] });
  const batch = new WriteBatch();
  locks.forEach((lock, at) => batch.put(key(at), encodeLock({ ...base, ...lock }), 'lock'));
  engine.write(batch);
  return engine;
}

test('finds the oldest lock that may still write, the last among equals, below a bound and within a range', () => {
  expect(oldestWritingLock(engineWith([]), {}, 50n)).toBeUndefined();
  const engine = engineWith([
    { kind: 'put', startTs: 30n },
    { kind: 'pessimistic', startTs: 5n },
    { kind: 'delete', startTs: 10n },
    { kind: 'lock', startTs: 10n },
    { kind: 'put', startTs: 20n },
  ]);
  expect(oldestWritingLock(engine, {}, 50n)).toEqual({ key: key(3), startTs: 10n });
  expect(oldestWritingLock(engine, {}, 10n)).toBeUndefined();
  expect(oldestWritingLock(engine, { end: key(2) }, 50n)).toEqual({ key: key(0), startTs: 30n });
});

test('a lock may still write until it is removed or another transaction locks the key', () => {
  const engine = engineWith([{ kind: 'put', startTs: 10n }]);
  const place = { key: key(0), startTs: 10n };
  expect(mayStillWrite(engine, place)).toBe(true);
  expect(mayStillWrite(engine, { ...place, startTs: 11n })).toBe(false);
  expect(mayStillWrite(engine, { ...place, key: key(1) })).toBe(false);
});

test('finds the oldest lock of any kind in steps, including shared and in-memory locks', () => {
  const reader = engineWith([
    { kind: 'put', startTs: 30n },
    { kind: 'pessimistic', startTs: 20n },
    { kind: 'delete', startTs: 25n },
  ]);
  const batch = new WriteBatch();
  const locks = [17n, 40n].map((startTs): Lock => ({ ...base, kind: 'pessimistic', startTs }));
  batch.put(key(3), encodeLockRecord({ kind: 'shared', shrinkOnly: false, locks }), 'lock');
  reader.write(batch);
  expect(oldestOfLocks({ reader }, {}, 2)).toEqual({ oldest: 20n, locks: 2, next: key(2) });
  expect(oldestOfLocks({ reader }, { start: key(2) }, 2)).toEqual({ oldest: 17n, locks: 2, next: undefined });
  expect(oldestOfLocks({ reader }, { start: key(4) }, 2)).toEqual({ oldest: undefined, locks: 0, next: undefined });
  const memoryLocks = { get: () => undefined, range: () => [[key(9), { ...base, startTs: 3n }]] as const };
  expect(oldestOfLocks({ reader, memoryLocks }, {}, 1)).toEqual({ oldest: 3n, locks: 1, next: key(1) });
});
