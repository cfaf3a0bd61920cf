import { MemoryStorage, RawNode } from '../../src/index.js';

const storage = new MemoryStorage();
// Every member of a new group begins with the same snapshot, which names the voters.
const confState = { voters: [1n], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false };
storage.applySnapshot({ data: new Uint8Array(0), metadata: { confState, index: 1n, term: 1n } });
// A single node has no rival in elections. In a group, use real randomness here, such as `crypto.randomInt`.
const node = new RawNode({ id: 1n, storage, random: { below: () => 0 } });

node.campaign();
work();
node.propose(new TextEncoder().encode('hello'));
work();

function work(): void {
  while (node.hasReady()) {
    const ready = node.ready();
    storage.save(ready);
    // With other members, send ready.messages here.
    for (const { index, data } of ready.committedEntries) {
      if (data.length > 0) console.log(`${index}: ${new TextDecoder().decode(data)}`); // 3: hello
    }
    node.advance(ready);
  }
}
