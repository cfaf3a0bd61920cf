import { etcdserverpb } from '@tikv-client/etcd-proto';
import { encodeCommand } from '@tikv-client/etcd-server/internal';
import { expect, test } from 'vitest';
import { maxWaiting, ProposalQueue } from './proposal-queue.js';
import type { Proposal, Queued } from './proposal-queue.js';

const mib = 2 ** 20;

/** Encodes a put, so that the whole command has `size` bytes. */
function commandOf(size = 100): Uint8Array {
  const encode = (valueBytes: number): Uint8Array => {
    const request = etcdserverpb.PutRequest.fromPartial({ key: Uint8Array.of(1), value: new Uint8Array(valueBytes) });
    return encodeCommand({ kind: 'put', request, caller: { user: '', authRevision: 0 } });
  };
  return encode(2 * size - encode(size).length);
}

/** A queue that records its rejections. */
class Scene {
  readonly queue = new ProposalQueue();
  readonly rejections: Error[] = [];

  add(count: number, data: Uint8Array, fields: Partial<Proposal> = {}): void {
    const [started, resolve, reroute] = [expect.unreachable, () => expect.unreachable(), expect.unreachable];
    const reject = (error: Error): void => void this.rejections.push(error);
    for (let at = 0; at < count; at += 1) {
      this.queue.add({ data, deadline: at + 1, isAbandoned: false, started, resolve, reject, reroute, ...fields });
    }
  }

  takeAll(): (readonly Queued[])[] {
    const batches = [];
    while (!this.queue.isEmpty) batches.push(this.queue.take(0));
    return batches;
  }
}

/** The deadline of a proposal is its number. */
const numbersOf = (batch: readonly Queued[]): string => batch.map(({ proposal }) => proposal.deadline).join('');

test.each([
  ['1,024 commands', 1025, 100, [1024, 1]],
  ['1 MiB', 5, mib / 2, [2, 2, 1]],
  ['one larger command', 2, mib + 1, [1, 1]],
])('a batch has at most %s', (_, count, size, lengths) => {
  const scene = new Scene();
  scene.add(count, commandOf(size));
  expect(scene.takeAll().map(({ length }) => length)).toEqual(lengths);
});

test.each([
  ['commands', maxWaiting.commands, 100],
  ['bytes', maxWaiting.bytes / mib, mib],
])('a queue that is full of %s rejects commands until it has been emptied', (_, capacity, size) => {
  const scene = new Scene();
  for (const empty of [() => scene.takeAll().flat(), () => scene.queue.drain(), () => scene.queue.drain()]) {
    scene.add(capacity + 1, commandOf(size));
    expect([empty().length, scene.rejections.splice(0)]).toMatchObject([capacity, [{ code: 'too-many-requests' }]]);
  }
});

test('a command that is malformed, abandoned or past its deadline is rejected', () => {
  const scene = new Scene();
  scene.add(1, Uint8Array.of(255, 255));
  scene.add(1, commandOf(), { isAbandoned: true, deadline: 9 });
  scene.add(3, commandOf());
  expect(numbersOf(scene.queue.take(2))).toBe('3');
  const timeout = { code: 'timeout', outcome: 'not-applied' };
  expect(scene.rejections).toMatchObject([expect.any(Error), timeout, timeout, timeout]);
});

test.each([
  [[0, 0, 0, 0], '12 34'],
  [[3, 1, 1, 1], '12 34'],
  [[4, 1, 1, 1], '234 1'],
  [[1, 9, 1], '13 2'],
  [[1], '1'],
])('a batch with the costs %j is retried as %s, before newer commands', (costs, parts) => {
  for (const isDrained of [false, true]) {
    const scene = new Scene();
    scene.add(costs.length, commandOf());
    scene.queue.split(scene.queue.take(0), costs);
    expect(scene.queue.isEmpty).toBe(false);
    scene.add(1, commandOf(), { deadline: 9 });
    if (isDrained) expect(numbersOf(scene.queue.drain())).toBe(`${parts.replace(' ', '')}9`);
    else expect(scene.takeAll().map(numbersOf).join(' ')).toBe(`${parts} 9`);
    expect(scene.queue.isEmpty).toBe(true);
  }
});
