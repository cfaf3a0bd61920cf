import { expect, test } from 'vitest';
import { MemoryStorage, MessageType, RawNode } from '../src/index.js';
import type { Message, RaftConfig } from '../src/index.js';

const { MsgHeartbeat, MsgReadIndex, MsgReadIndexResp } = MessageType;
const context = Uint8Array.of(7);

/** A group that member 1 leads, whose messages the test delivers explicitly. */
function group(voters: readonly bigint[], learners: readonly bigint[] = [], lacksOption: readonly bigint[] = []) {
  const confState = { voters, learners, votersOutgoing: [], learnersNext: [], autoLeave: false };
  const members = new Map(
    [...voters, ...learners].map((id) => {
      const storage = new MemoryStorage();
      storage.applySnapshot({ data: new Uint8Array(), metadata: { confState, index: 1n, term: 1n } });
      const config: RaftConfig = { id, storage, random: { below: () => 0 } };
      return [id, { storage, node: new RawNode({ ...config, followersConfirmOwnReads: !lacksOption.includes(id) }) }];
    }),
  );
  const node = (id: bigint): RawNode => members.get(id)!.node;
  const sentBy = (id: bigint): Message[] => {
    const sent: Message[] = [];
    while (node(id).hasReady()) {
      const ready = node(id).ready();
      members.get(id)!.storage.save(ready);
      sent.push(...ready.messages);
      node(id).advance(ready);
    }
    return sent;
  };
  const settle = (among: readonly bigint[]): void => {
    for (let sent = among.flatMap(sentBy); sent.length > 0; sent = among.flatMap(sentBy)) {
      for (const message of sent) if (among.includes(message.to)) node(message.to).step(message);
    }
  };
  const readRequest = (reader: bigint): Message => {
    node(reader).readIndex(context);
    const [sent] = sentBy(reader);
    expect(sent?.type).toBe(MsgReadIndex);
    return sent!;
  };
  /** Returns the types of the messages that member 1 sends for a read request. */
  const reaction = (message: Message): readonly MessageType[] => {
    node(1n).step(message);
    return [...new Set(sentBy(1n).map(({ type }) => type))];
  };
  node(1n).campaign();
  settle([...members.keys()]);
  return { node, settle, readRequest, reaction };
}

test("with three voters, the leader responds to a follower's read immediately", () => {
  const { readRequest, reaction } = group([1n, 2n, 3n]);
  expect(reaction(readRequest(2n))).toEqual([MsgReadIndexResp]);
});

test.each([
  ['four voters', group([1n, 2n, 3n, 4n]), 2n],
  ['a learner', group([1n, 2n, 3n], [4n]), 4n],
  ['a follower without the option', group([1n, 2n, 3n], [], [2n]), 2n],
  ['a leader without the option', group([1n, 2n, 3n], [], [1n]), 2n],
])('the leader still confirms with a quorum: %s', (_name, { readRequest, reaction }, reader) => {
  expect(reaction(readRequest(reader))).toEqual([MsgHeartbeat]);
});

test('a deposed leader is not confirmed by a follower that knows its successor', () => {
  const { node, settle, readRequest, reaction } = group([1n, 2n, 3n]);
  node(3n).campaign();
  settle([2n, 3n]);
  expect(node(1n).status().raftState).toBe('StateLeader');
  expect(reaction({ ...readRequest(2n), to: 1n })).toEqual([MsgHeartbeat]);
});

test("a member that forwards another member's read keeps the original term", () => {
  const { node, settle, readRequest } = group([1n, 2n, 3n]);
  const early = readRequest(2n);
  node(1n).transferLeader(3n);
  settle([1n, 2n, 3n]);
  node(1n).step(early);
  expect(node(1n).ready().messages).toMatchObject([{ type: MsgReadIndex, to: 3n, from: 2n, logTerm: early.logTerm }]);
  expect(early.logTerm).toBeLessThan(node(1n).status().term);
});
