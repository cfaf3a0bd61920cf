import { createMessage, EntryType, MemoryStorage, MessageType } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';
import { systemClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import type { LogBatch } from '../log/log-record.js';
import { WalWriter } from './wal-writer.js';

const entry = (index: bigint) => ({ type: EntryType.EntryNormal, term: 1n, index, data: new Uint8Array() });
const response = (index: bigint) => createMessage({ type: MessageType.MsgStorageAppendResp, index });
const settled = () => new Promise<void>((resolve) => systemClock.nextTurn(resolve));

/** Creates a writer whose log records each batch once `append` resolves. */
function create(append: () => Promise<void> = () => Promise.resolve()) {
  const written: LogBatch[][] = [];
  const delivered: bigint[] = [];
  const writer = new WalWriter(
    {
      route: (messages) => void delivered.push(...messages.map(({ index }) => index)),
      snapshots: { install: () => Promise.resolve() },
      fail: (error) => expect.unreachable(String(error)),
    },
    {
      append: async (batches: readonly LogBatch[]) => {
        await append();
        written.push(Array.from(batches));
      },
    },
    new MemoryStorage(),
  );
  const push = (fields: Partial<Message>): void =>
    writer.push(createMessage({ type: MessageType.MsgStorageAppend, ...fields }));
  return { writer, push, written, delivered };
}

test('an append that arrives at any point of a finishing write is written too', async () => {
  for (let moment = 0; moment < 20; moment++) {
    const { push, delivered } = create();
    push({ entries: [entry(1n)], responses: [response(1n)] });
    for (let turn = 0; turn < moment; turn++) await Promise.resolve();
    push({ entries: [entry(2n)], responses: [response(2n)] });
    await settled();
    expect(delivered, `${moment} steps later`).toEqual([1n, 2n]);
  }
});

test('a commit index is acknowledged without a write, but not before earlier appends', async () => {
  let finish = (): void => undefined;
  const { push, written, delivered } = create(() => new Promise((resolve) => (finish = resolve)));
  push({ term: 1n, vote: 2n, commit: 0n, entries: [entry(1n)], responses: [response(1n)] });
  push({ term: 1n, vote: 2n, commit: 1n, responses: [response(2n)] });
  await settled();
  expect(delivered).toEqual([]);
  finish();
  await settled();
  expect(delivered).toEqual([1n, 2n]);
  expect(written).toHaveLength(1);
  push({ term: 2n, vote: 3n, commit: 1n, responses: [response(3n)] });
  await settled();
  expect(delivered, 'a vote must be synced first').toEqual([1n, 2n]);
});

test('a commit index is written with the next write, or on an idle tick', async () => {
  const { writer, push, written } = create();
  push({ term: 1n, vote: 1n, commit: 0n, entries: [entry(1n)] });
  await settled();
  push({ term: 1n, vote: 1n, commit: 1n });
  writer.tick();
  push({ entries: [entry(2n)] });
  await settled();
  writer.tick();
  push({ term: 1n, vote: 1n, commit: 2n });
  writer.tick();
  await settled();
  const commits = () => written.map((batches) => batches.at(-1)?.hardState?.commit);
  expect(commits()).toEqual([0n, 1n]);
  writer.tick();
  await settled();
  expect(commits()).toEqual([0n, 1n, 2n]);
});

test('a commit index that arrives during a write is on disk after drain', async () => {
  const { writer, push, written } = create();
  push({ term: 1n, vote: 1n, commit: 0n, entries: [entry(1n)] });
  push({ term: 1n, vote: 1n, commit: 1n });
  await writer.drain();
  expect(written.at(-1)?.at(-1)?.hardState?.commit).toBe(1n);
});

test('the responses that wait for a stalled write are bounded, and the latest is kept', async () => {
  let resume!: () => void;
  const resumed = new Promise<void>((resolve) => (resume = resolve));
  const { push, written, delivered } = create(() => resumed);
  push({ entries: [entry(1n)], responses: [response(1n)] });
  for (let count = 0; count < 5_000; count++) push({ responses: [response(1n)] });
  push({ entries: [entry(2n)], responses: [response(2n)] });
  for (let count = 0; count < 5_000; count++) push({ responses: [response(3n)] });
  push({ responses: [response(4n)] });
  resume();
  await settled();
  expect(written.flat().flatMap(({ entries }) => entries.map(({ index }) => index))).toEqual([1n, 2n]);
  expect(delivered.length).toBeLessThan(1_100);
  expect(delivered.slice(-3)).toEqual([1n, 2n, 4n]);
});
