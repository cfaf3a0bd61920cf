import { describe, expect, it } from 'vitest';
import {
  confChangeV2Codec,
  confStateCodec,
  createMessage,
  entryCodec,
  MemoryStorage,
  messageCodec,
  MessageType,
  RaftArgumentError,
  RaftError,
  RawNode,
  snapshotCodec,
} from './index.js';

// Mistakes of untyped callers. Without validation, each is accepted silently or fails deep inside.

const bytes = Uint8Array.of(1);
const confState = { voters: [1n], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false };
const snapshot = { data: bytes, metadata: { confState, index: 1n, term: 1n } };

function storage(): MemoryStorage {
  const made = new MemoryStorage();
  made.applySnapshot(snapshot);
  return made;
}

function node(): RawNode {
  return new RawNode({ id: 1n, storage: storage(), random: { below: () => 0 } });
}

it.each<[string, () => unknown]>([
  ['data must be a Uint8Array, not "text"', () => node().propose('text' as never)],
  ['data must be a Uint8Array, not DataView', () => node().propose(new DataView(new ArrayBuffer(1)) as never)],
  ['context must be a Uint8Array, not undefined', () => node().readIndex(undefined as never)],
  ['id must be a bigint from 0n to 2n ** 64n - 1n, not 1', () => node().transferLeader(1 as never)],
  ['id must be a bigint from 0n to 2n ** 64n - 1n, not "1"', () => node().reportUnreachable('1' as never)],
  ['status must be one of finish, failure, not "failed"', () => node().reportSnapshot(1n, 'failed' as never)],
  ['change.nodeId must be a bigint', () => node().proposeConfChange({ type: 0, nodeId: 2 as never })],
  [
    'change.type must be one of 0, 1, 2, 3, not "add"',
    () => node().proposeConfChange({ type: 'add', nodeId: 2n } as never),
  ],
  ['change.changes must be an array, not Object', () => node().proposeConfChange({ changes: {} } as never)],
  ['change must be an object, not undefined', () => node().applyConfChange(undefined as never)],
  ['peers[1].id must be a bigint', () => node().bootstrap([{ id: 1n }, {} as never])],
  [
    'message.term must be a bigint',
    () => node().step({ ...createMessage({ type: MessageType.MsgApp }), term: 1 as never }),
  ],
  ['message must be an object, not null', () => node().step(null as never)],
  ['state.vote must be a bigint', () => storage().setHardState({ term: 1n, commit: 1n } as never)],
  ['entries[0].data must be a Uint8Array', () => storage().append([{ type: 0, term: 1n, index: 2n } as never])],
  [
    'snapshot.metadata.confState.learners must be an array, not undefined',
    () =>
      new MemoryStorage().applySnapshot({
        ...snapshot,
        metadata: { index: 1n, term: 1n, confState: { voters: [1n] } as never },
      }),
  ],
  ['data must be a Uint8Array, not "text"', () => storage().createSnapshot(1n, undefined, 'text' as never)],
  ['index must be a bigint', () => storage().compact(1 as never)],
  ['confState.learners must be an array', () => confStateCodec.encode({ voters: [1n] } as never)],
  ['snapshot.data must be a Uint8Array', () => snapshotCodec.encode({ ...snapshot, data: 'text' as never })],
  ['entry.data must be a Uint8Array', () => entryCodec.encode({ type: 0, term: 1n, index: 1n, data: 'text' as never })],
  ['message.to must be a bigint', () => messageCodec.encode({ type: MessageType.MsgApp } as never)],
  ['change.changes[0].nodeId must be a bigint', () => confChangeV2Codec.encode({ changes: [{ type: 0 } as never] })],
])('rejects: %s', (text, call) => {
  expect(call).toThrow(RaftArgumentError);
  expect(call).toThrow(text);
});

describe('a node does not start', () => {
  class Odd extends MemoryStorage {
    readonly #state: unknown;

    constructor(state: unknown) {
      super();
      this.#state = state;
    }

    override initialState(): never {
      return this.#state as never;
    }
  }
  const hardState = { term: 0n, vote: 0n, commit: 0n };

  it.each<[string, object]>([
    ['config must be an object, not undefined', undefined as never],
    ['storage must be an object, not undefined', { storage: undefined }],
    ['storage.firstIndex must be a function', { storage: { initialState() {}, entries() {}, term() {} } }],
    [
      'storage.initialState().confState.learners must be an array',
      { storage: new Odd({ hardState, confState: { voters: [1n] } }) },
    ],
    ['storage.initialState().hardState must be an object', { storage: new Odd(Promise.resolve()) }],
    ['random.below must be a function', { random: () => 0 }],
    ['random.below(10) must return an integer from 0 to 9, not NaN', { random: { below: () => Number.NaN } }],
    ['checkQuorum must be true or false, not "false"', { checkQuorum: 'false' }],
    ['readOnlyOption must be one of safe, lease-based, not "lease"', { readOnlyOption: 'lease' }],
    ['applied must be a bigint', { applied: 3 }],
  ])('%s', (text, wrong) => {
    const begin = (): RawNode =>
      new RawNode(wrong && ({ id: 1n, storage: storage(), random: { below: () => 0 }, ...wrong } as never));
    expect(begin).toThrow(text);
    expect(begin).toThrow(RaftError);
  });
});
