import { openRaftNode } from '../../src/index.js';
import type { StateMachine } from '../../src/index.js';
import { MemoryDisk, silentLogger, systemClock, systemRandom } from '@tikv-client/runtime';
import { MemoryNetwork } from '@tikv-client/transport';

/** Every entry adds its first byte to the sum; the result is the sum. */
class Counter implements StateMachine<number> {
  readonly appliedIndex = 0n;
  #sum = 0;

  apply(entries: readonly { readonly data: Uint8Array }[]): number[] {
    return entries.map(({ data }) => (this.#sum += data[0]!));
  }

  snapshot() {
    const sum = Buffer.from(String(this.#sum));
    return {
      index: 0n,
      chunks: (async function* () {
        yield sum;
      })(),
    };
  }

  async restore(_index: bigint, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    let text = '';
    for await (const chunk of chunks) text += Buffer.from(chunk).toString();
    this.#sum = Number(text);
  }
}

const network = new MemoryNetwork({ clock: systemClock }); // or createGrpcTransport() and createGrpcListener()
const members = [1n, 2n, 3n].map((id) => ({
  id,
  name: '',
  peerUrls: [`http://node-${id}:2380`],
  clientUrls: [],
  isLearner: false,
}));
const nodes = await Promise.all(
  members.map(async ({ id }) => {
    const identity = { clusterId: 1n, memberId: id, introducedBy: members };
    const node = await openRaftNode(
      new Counter(),
      () => ({ kind: 'bootstrap', identity, members }),
      { name: `node-${id}` },
      {
        disk: new MemoryDisk(), // or createSystemDisk('/var/lib/counter'), on an existing directory
        transport: network.from(`node-${id}`),
        clock: systemClock,
        random: systemRandom,
        logger: silentLogger,
      },
    );
    await network.listen(node.peerHandlers, { address: `node-${id}:2380` });
    node.start();
    return node;
  }),
);
nodes[0]!.campaign(); // optional: skips the first election timeout
console.log(await nodes[0]!.propose(Uint8Array.of(2))); // 2
console.log(await nodes[1]!.propose(Uint8Array.of(3))); // 5
await Promise.all(nodes.map((node) => node.close()));
