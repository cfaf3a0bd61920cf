import { describe, expect, it } from 'vitest';
import {
  ConfChangeType,
  confChangeOf,
  createMessage,
  EntryType,
  MemoryStorage,
  MessageType,
  RaftError,
  RaftInvariantError,
  RawNode,
} from './index.js';
import type { Message, RaftConfig } from './index.js';

const encode = (text: string): Uint8Array => new TextEncoder().encode(text);
const decode = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);

/** A group whose messages are delivered immediately and in order. */
class Group {
  readonly nodes = new Map<bigint, RawNode>();
  readonly storages = new Map<bigint, MemoryStorage>();
  readonly applied = new Map<bigint, string[]>();
  readonly #queue: Message[] = [];

  constructor(ids: readonly bigint[], config: Partial<RaftConfig> = {}) {
    for (const id of ids) {
      const storage = new MemoryStorage();
      const confState = { voters: ids, learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false };
      storage.applySnapshot({ data: encode(''), metadata: { confState, index: 1n, term: 1n } });
      this.storages.set(id, storage);
      this.nodes.set(id, new RawNode({ id, storage, random: { below: () => 0 }, ...config }));
      this.applied.set(id, []);
    }
  }

  settle(): void {
    for (let busy = true; busy;) {
      busy = false;
      for (const [id, node] of this.nodes) {
        while (node.hasReady()) {
          busy = true;
          const ready = node.ready();
          const storage = this.storages.get(id)!;
          if (ready.hardState) storage.setHardState(ready.hardState);
          storage.append(ready.entries);
          this.#queue.push(...ready.messages);
          for (const entry of ready.committedEntries) {
            const change = confChangeOf(entry);
            if (change !== undefined) node.applyConfChange(change);
            else if (entry.data.length > 0) this.applied.get(id)!.push(decode(entry.data));
          }
          node.advance(ready);
        }
      }
      for (const message of this.#queue.splice(0)) this.nodes.get(message.to)?.step(message);
    }
  }
}

describe('RawNode', () => {
  it('commits as a single voter', () => {
    const group = new Group([1n]);
    const node = group.nodes.get(1n)!;
    node.campaign();
    group.settle();
    node.propose(encode('a'));
    group.settle();
    expect(group.applied.get(1n)).toEqual(['a']);
    expect(node.status()).toMatchObject({ term: 1n, commit: 3n, applied: 3n, raftState: 'StateLeader' });
  });

  it.each([
    { earlySingletonReads: false, indexes: [[], [3n]] },
    { earlySingletonReads: true, indexes: [[2n], []] },
  ])(
    'as a restarted single voter, serves reads before its first commit only with earlySingletonReads: $earlySingletonReads',
    (given) => {
      const group = new Group([1n]);
      group.nodes.get(1n)!.campaign();
      group.settle();
      const storage = group.storages.get(1n)!;
      const { earlySingletonReads } = given;
      const node = new RawNode({ id: 1n, storage, random: { below: () => 0 }, applied: 2n, earlySingletonReads });
      node.campaign();
      const vote = node.ready();
      storage.setHardState(vote.hardState!);
      node.advance(vote);
      expect(node.status().raftState).toBe('StateLeader');
      node.readIndex(encode('a'));
      const before = node.ready();
      storage.append(before.entries);
      node.advance(before);
      const after = node.ready();
      expect([before, after].map(({ readStates }) => readStates.map(({ index }) => index))).toEqual(given.indexes);
    },
  );

  it("replicates a follower's proposal to three members", () => {
    const group = new Group([1n, 2n, 3n]);
    group.nodes.get(2n)!.campaign();
    group.settle();
    group.nodes.get(1n)!.propose(encode('a'));
    group.nodes.get(2n)!.propose(encode('b'));
    group.settle();
    const [first, ...others] = group.applied.values();
    expect(first!.toSorted()).toEqual(['a', 'b']);
    expect(others).toEqual([first, first]);
  });

  it('bootstraps a group from peers, and returns their contexts in the entries', () => {
    const storage = new MemoryStorage();
    const node = new RawNode({ id: 1n, storage, random: { below: () => 0 } });
    node.bootstrap([{ id: 1n, context: encode('first') }]);
    const ready = node.ready();
    const change = confChangeOf(ready.committedEntries[0]!);
    expect(decode(change!.context!)).toBe('first');
    expect(ready.hardState).toEqual({ term: 1n, vote: 0n, commit: 1n });
    storage.append(ready.entries);
    expect(node.applyConfChange(change!).voters).toEqual([1n]);
    node.advance(ready);
    expect(() => node.bootstrap([{ id: 1n }])).toThrow("can't bootstrap a nonempty Storage");
  });

  it('does not start if the applied index is beyond the log', () => {
    const create = (): RawNode =>
      new RawNode({ id: 1n, storage: new MemoryStorage(), random: { below: () => 0 }, applied: 7n });
    expect(create).toThrow('applied must be in the log or just before it, from 0n to 0n, not 7n');
    expect(create).toThrow(RaftInvariantError);
  });

  it('rejects messages that no member can have sent', () => {
    const node = new Group([1n, 2n]).nodes.get(1n)!;
    const thrown = (message: Message): unknown => {
      try {
        node.step(message);
        return undefined;
      } catch (error) {
        return RaftError.is(error) ? error.code : error;
      }
    };
    expect(thrown(createMessage({ type: MessageType.MsgHup, from: 2n }))).toBe('LOCAL_MESSAGE');
    expect(thrown(createMessage({ type: MessageType.MsgAppResp, from: 3n, term: 1n }))).toBe('PEER_NOT_FOUND');
    expect(thrown(createMessage({ type: MessageType.MsgProp, from: 2n }))).toBe('PROPOSAL_DROPPED');
  });

  it('drops a proposal without entries from any sender', () => {
    const group = new Group([1n]);
    const node = group.nodes.get(1n)!;
    node.campaign();
    group.settle();
    expect(() => node.step(createMessage({ type: MessageType.MsgProp, from: 2n }))).toThrow('raft proposal dropped');
  });

  it('saves a snapshot before the entries that follow it', () => {
    const group = new Group([1n, 2n]);
    const storage = group.storages.get(2n)!;
    const entry = (index: bigint, term: bigint) => ({ type: EntryType.EntryNormal, term, index, data: encode('') });
    // An earlier leader's entries extend beyond the snapshot.
    storage.append([entry(2n, 1n), entry(3n, 1n), entry(4n, 1n)]);
    const node = new RawNode({ id: 2n, storage, random: { below: () => 0 } });
    const from = { to: 2n, from: 1n, term: 2n };
    const { confState } = storage.initialState();
    const snapshot = { data: encode('state'), metadata: { confState, index: 3n, term: 2n } };
    node.step(createMessage({ type: MessageType.MsgSnap, ...from, snapshot }));
    node.step(createMessage({ type: MessageType.MsgApp, ...from, index: 3n, logTerm: 2n, entries: [entry(4n, 2n)] }));
    const ready = node.ready();
    storage.save(ready);
    node.advance(ready);
    expect([storage.firstIndex(), storage.lastIndex(), storage.term(4n)]).toEqual([4n, 4n, 2n]);
    expect(storage.initialState().hardState).toEqual({ term: 2n, vote: 0n, commit: 3n });
  });

  it('allows one Ready at a time, and advances only with that one', () => {
    const node = new Group([1n]).nodes.get(1n)!;
    node.campaign();
    const ready = node.ready();
    expect(() => node.ready()).toThrow('two accepted Ready structs without call to Advance');
    expect(() => node.advance({ ...ready })).toThrow('advance must be called exactly once, with the most recent Ready');
    node.advance(ready);
    expect(() => node.advance(ready)).toThrow('advance must be called exactly once');
  });

  it('never changes a Ready that it has returned', () => {
    const node = new Group([1n, 2n]).nodes.get(1n)!;
    node.campaign();
    const ready = node.ready();
    const before = [ready.messages.length, ready.readStates.length, ready.entries.length];
    node.readIndex(encode('a'));
    node.campaign();
    expect([ready.messages.length, ready.readStates.length, ready.entries.length]).toEqual(before);
  });

  it('once removed, confirms reads with the remaining voter', () => {
    const group = new Group([1n, 2n]);
    const leader = group.nodes.get(1n)!;
    leader.campaign();
    group.settle();
    leader.proposeConfChange({ type: ConfChangeType.ConfChangeRemoveNode, nodeId: 1n });
    group.settle();
    expect(leader.status()).toMatchObject({ raftState: 'StateLeader', confState: { voters: [2n] } });
    // The remaining voter may already lead a newer term.
    leader.readIndex(encode('a'));
    const { messages, readStates } = leader.ready();
    expect(readStates).toEqual([]);
    expect(messages.map(({ type, to }) => [type, to])).toEqual([[MessageType.MsgHeartbeat, 2n]]);
  });

  it.each([
    { what: 'the snapshot', applied: undefined, commit: 1n, first: 3n },
    { what: 'the applied index', applied: 4n, commit: 2n, first: 5n },
  ])('restarts with a stored commit index that is behind $what', ({ applied, commit, first }) => {
    const storage = new MemoryStorage();
    const confState = { voters: [1n], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false };
    storage.applySnapshot({ data: encode(''), metadata: { confState, index: 2n, term: 1n } });
    const data = encode('a');
    storage.append([3n, 4n, 5n].map((index) => ({ type: EntryType.EntryNormal, term: 1n, index, data })));
    storage.setHardState({ term: 1n, vote: 1n, commit });
    const node = new RawNode({ id: 1n, storage, random: { below: () => 0 }, applied });
    const given: bigint[] = [];
    node.campaign();
    while (node.hasReady()) {
      const ready = node.ready();
      storage.append(ready.entries);
      given.push(...ready.committedEntries.map(({ index }) => index));
      node.advance(ready);
    }
    expect([given[0], given.at(-1)]).toEqual([first, 6n]);
  });

  it.each<[Partial<RaftConfig>, string]>([
    [{ id: 0n }, 'cannot use none as id'],
    [{ id: 2n ** 64n - 1n }, 'cannot use local target as id'],
    [{ heartbeatTick: 0 }, 'heartbeat tick must be greater than 0'],
    [{ electionTick: 1 }, 'election tick must be greater than heartbeat tick'],
    [{ electionTick: 1.5 }, 'electionTick must be a non-negative integer'],
    [{ maxInflightMsgs: 0 }, 'max inflight messages must be greater than 0'],
    [{ maxInflightBytes: 10 }, 'max inflight bytes must be >= max message size'],
    [{ readOnlyOption: 'lease-based' }, 'CheckQuorum must be enabled'],
    [{ maxSizePerMsg: 0 }, 'maxCommittedSizePerReady must be greater than 0'],
    [{ id: 2n ** 64n }, 'id must be a bigint from 0n to 2n ** 64n - 1n, not 18446744073709551616n'],
    [{ prevote: true } as Partial<RaftConfig>, 'unknown option prevote'],
  ])('rejects %o', (config, message) => {
    const create = (): RawNode =>
      new RawNode({ id: 1n, storage: new MemoryStorage(), random: { below: () => 0 }, ...config });
    expect(create).toThrow(message);
    expect(create).toThrow(RaftError);
  });
});

describe('entryOverheadBytes', () => {
  it('counts against maxUncommittedEntriesSize until the entry is applied', () => {
    const group = new Group([1n], { maxUncommittedEntriesSize: 300, entryOverheadBytes: 99 });
    const node = group.nodes.get(1n)!;
    node.campaign();
    for (let round = 0; round < 2; round++) {
      group.settle();
      for (const letter of 'abc') node.propose(encode(letter));
      expect(() => node.propose(encode('d'))).toThrow(RaftError);
    }
  });
});
