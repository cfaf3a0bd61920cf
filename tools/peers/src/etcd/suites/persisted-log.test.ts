import { encodeCommand } from '@tikv-client/etcd-server/internal';
import { MemoryDisk, SeededRandom, silentLogger } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { RaftLog } from '../../../../../packages/raft-node/src/log/raft-log.js';
import { raftRequestOf, readPersistedLog } from './persisted-log.js';
import { keptSuffix } from './wal-hooks.js';

const entry = (index: bigint) => ({ type: 0, term: 1n, index, data: new Uint8Array() }) as const;

test('an expiry is a revocation only in the term that proposed it', () => {
  const caller = { user: 'root', authRevision: 1 };
  const data = encodeCommand({ kind: 'expireLease', request: { ID: 5n, term: 2n }, caller });
  expect([...raftRequestOf({ data, term: 2n })]).toEqual([0x4a, 2, 8, 5]);
  expect(raftRequestOf({ data, term: 3n })).toHaveLength(0);
});

test('committed entries outlast an installed snapshot and the release of their segment', async () => {
  const disk = new MemoryDisk();
  const first = { entries: [1n, 2n, 3n].map(entry), hardState: { term: 1n, vote: 0n, commit: 2n } };
  const deps = { disk, random: new SeededRandom(1), logger: silentLogger };
  const log = await RaftLog.create(first, deps, { segmentBytes: 50 });
  await log.append([{ installed: { index: 7n, term: 1n }, entries: [entry(8n)] }]);
  await log.close();
  const [oldest] = await disk.list('log');
  await disk.rename(`log/${oldest}`, `log/${oldest}${keptSuffix}`);
  const { state, entries } = await readPersistedLog(disk);
  expect([state.commit, entries.map(({ index }) => index)]).toEqual([7, [1, 2, 8]]);
});
