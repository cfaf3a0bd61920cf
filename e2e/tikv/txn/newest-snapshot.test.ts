import { kvrpcpb } from '@tikv-client/kvproto';
import type { TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import type { TxnSetup } from './txn-setup.js';
import { failure, put, text, withTxn } from './txn-setup.js';

const newest = 2n ** 64n - 1n;

interface Paused {
  /** Lets the primary commit, and resolves once the commit is acknowledged. The secondary stays locked. */
  readonly commit: () => Promise<void>;
  readonly end: () => Promise<void>;
}

/** A transaction that has written `a` and `c` and waits before its commit. */
async function paused(client: TikvClient, setup: TxnSetup): Promise<Paused> {
  const gates = new Map<kvrpcpb.CommitRole, { open: () => void; opened: Promise<void> }>();
  for (const role of [kvrpcpb.CommitRole.Primary, kvrpcpb.CommitRole.Secondary]) {
    let open = (): void => undefined;
    const opened = new Promise<void>((resolve) => (open = resolve));
    gates.set(role, { open, opened });
  }
  const txn = await client.begin();
  txn.put('a', 'new');
  txn.put('c', 'new');
  setup.hold = ({ command, request }) => {
    const { commitRole, startVersion } = request as kvrpcpb.CommitRequest;
    return command.name === 'KvCommit' && startVersion === txn.startTs ? gates.get(commitRole)?.opened : undefined;
  };
  const committing = txn.commit();
  await setup.until(() => setup.sent.at(-1)?.command.name === 'KvCommit');
  return {
    commit: async () => {
      gates.get(kvrpcpb.CommitRole.Primary)?.open();
      await committing;
    },
    end: async () => {
      gates.get(kvrpcpb.CommitRole.Secondary)?.open();
      await client.txn.backgroundIdle();
    },
  };
}

describe('a snapshot of the newest versions', () => {
  const reads: readonly [name: string, read: (client: TikvClient) => Promise<() => Promise<unknown>>][] = [
    [
      'get',
      async (client) => {
        const snapshot = await client.snapshot({ timestamp: newest });
        return async () => text(await snapshot.get('c'));
      },
    ],
    [
      'batchGet',
      async (client) => {
        const snapshot = await client.snapshot({ timestamp: newest });
        return async () => text((await snapshot.batchGet(['b', 'c']))[1]);
      },
    ],
    [
      'scan',
      async (client) => {
        const snapshot = await client.snapshot({ timestamp: newest });
        return async () => text((await snapshot.scan({ start: 'c' }))[0]?.value);
      },
    ],
  ];

  test.each(reads)('%s: a commit of a lock that it skipped is visible to the next read', async (_name, start) =>
    withTxn(async ({ client, other, setup }) => {
      await put(client, { a: 'old', c: 'old' });
      const read = await start(other);
      const txn = await paused(client, setup);
      expect(await read()).toBe('old');
      await txn.commit();
      expect(await read()).toBe('new');
      await txn.end();
    }),
  );
});

describe('a snapshot that checks its timestamp (RCCheckTS)', () => {
  test('rejects keys that have changed or are locked, and reads the rest without contacting PD', async () =>
    withTxn(async ({ client, other, setup }) => {
      await put(client, { a1: '1', a2: '1', b1: '1' });
      // Caches a timestamp.
      await client.snapshot({ maxAgeMs: 60_000 });
      await put(other, { a1: '2' });
      const locking = await other.begin();
      locking.put('b1', '2');
      await setup.dieAfterPrewrite(locking);
      const snapshot = await client.snapshot({ maxAgeMs: 60_000, isolation: 'RCCheckTS' });
      expect(snapshot.isolation).toBe('RCCheckTS');
      const rejected = { code: 'KEY_WRITE_CONFLICT', reason: 'rcCheckTs' };
      for (const read of [
        async () => snapshot.get('a1'),
        async () => snapshot.get('b1'),
        async () => snapshot.batchGet(['a1', 'a2']),
        async () => snapshot.scan({ start: 'a', end: 'b' }),
      ]) {
        expect(await failure(read())).toMatchObject(rejected);
      }
      expect(text(await snapshot.get('a2'))).toBe('1');
    }));

  test('checks keys again that it has read before', async () =>
    withTxn(async ({ client, other }) => {
      await put(client, { a1: '1' });
      const snapshot = await other.snapshot({ isolation: 'RCCheckTS' });
      for (const _ of [1, 2]) expect(text(await snapshot.get('a1'))).toBe('1');
      await put(client, { a1: '2' });
      expect(await failure(snapshot.get('a1'))).toMatchObject({ reason: 'rcCheckTs' });
    }));

  test('reads from leaders, because followers could expose half of an in-flight commit', async () =>
    withTxn(async ({ client }) => {
      for (const [field, options] of Object.entries({
        replicaRead: { replicaRead: 'mixed' },
        staleRead: { staleRead: true, stalenessMs: 1 },
        busyThresholdMs: { busyThresholdMs: 5 },
        attemptTimeoutMs: { attemptTimeoutMs: 100 },
        replicaReadAdjuster: { replicaReadAdjuster: () => undefined },
      } as const)) {
        const rejected = await failure(client.snapshot({ isolation: 'RCCheckTS', ...options }));
        expect(rejected).toMatchObject({ code: 'INVALID_ARGUMENT', field });
      }
      const ofLeaders = { replicaRead: 'leader', staleRead: false, matchLabels: { zone: 'z1' } } as const;
      expect((await client.snapshot({ isolation: 'RCCheckTS', ...ofLeaders })).isolation).toBe('RCCheckTS');
    }));
});
