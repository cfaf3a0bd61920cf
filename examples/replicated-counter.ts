// A counter on three nodes, with a log on disk, a network that may lose messages, and a restart.
import { createMessage, MemoryStorage, messageCodec, MessageType, RaftError, RawNode } from '@tikv-client/raft';
import type { Ready } from '@tikv-client/raft';
import { randomInt, randomUUID } from 'node:crypto';
import { createSocket } from 'node:dgram';
import {
  appendFileSync,
  closeSync,
  fsyncSync,
  ftruncateSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const voters = [1n, 2n, 3n];

class CounterNode {
  value = 0;
  readonly #applied = new Set<string>();
  readonly #storage = new MemoryStorage();
  readonly #file: number;
  readonly #socket = createSocket('udp4');
  readonly #raft: RawNode;
  readonly #clock: NodeJS.Timeout;
  readonly #ports: Map<bigint, number>;

  /** `ports` maps each node's ID to its UDP port. */
  constructor(id: bigint, folder: string, ports: Map<bigint, number>) {
    // Every node starts from the same snapshot, which lists the voters, and then replays its log.
    const confState = { voters, learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false };
    this.#storage.applySnapshot({ data: new Uint8Array(0), metadata: { confState, index: 1n, term: 1n } });
    this.#file = openSync(join(folder, `${id}.log`), 'a+');
    const log = readFileSync(this.#file);
    // A record is a length, then a message with entries and hard state. A torn last record was never acknowledged.
    let end = 0;
    for (let next = 4; next <= log.length; next = end + 4) {
      const length = log.readUInt32LE(end);
      if (next + length > log.length) break;
      const { entries, term, vote, commit } = messageCodec.decode(log.subarray(next, next + length));
      if (term > 0n) this.#storage.setHardState({ term, vote, commit });
      this.#storage.append(entries);
      end = next + length;
    }
    ftruncateSync(this.#file, end);
    this.#raft = new RawNode({
      id,
      storage: this.#storage,
      random: { below: (bound) => randomInt(bound) },
      maxSizePerMsg: 32_768, // Fits in one datagram.
    });

    this.#socket.on('message', (bytes) => this.#do(() => this.#raft.step(messageCodec.decode(bytes))));
    this.#socket.bind(0, '127.0.0.1', () => ports.set(id, this.#socket.address().port));
    this.#clock = setInterval(() => this.#do(() => this.#raft.tick()), 20);
    this.#ports = ports;
  }

  /** Adds to the counter through any node. A proposal can be lost, so it is retried, and deduplicated by its name. */
  async add(amount: number): Promise<void> {
    const name = randomUUID();
    while (!this.#applied.has(name)) {
      this.#do(() => this.#raft.propose(Buffer.from(JSON.stringify({ name, amount }))));
      for (let waited = 0; waited < 50 && !this.#applied.has(name); waited++) await sleep(10);
    }
  }

  /**
   * Runs `change` and handles each resulting `Ready`: persist, then send, then apply. This example never truncates its log, so
   * there are no snapshots to install.
   */
  #do(change: () => void): void {
    try {
      change();
    } catch (error) {
      if (!RaftError.is(error)) throw error; // No leader yet, or a message that Raft rejects.
    }
    while (this.#raft.hasReady()) {
      const ready = this.#raft.ready();
      this.#write(ready);
      for (const message of ready.messages) {
        const port = this.#ports.get(message.to);
        if (port !== undefined) this.#socket.send(messageCodec.encode(message), port, '127.0.0.1');
      }
      for (const { data } of ready.committedEntries) if (data.length > 0) this.#apply(data);
      this.#raft.advance(ready);
    }
  }

  #write(ready: Ready): void {
    const { entries, hardState, mustSync } = ready;
    if (entries.length === 0 && hardState === undefined) return;
    const record = messageCodec.encode(createMessage({ type: MessageType.MsgStorageAppend, entries, ...hardState }));
    const length = Buffer.alloc(4);
    length.writeUInt32LE(record.length);
    appendFileSync(this.#file, Buffer.concat([length, record]));
    if (mustSync) fsyncSync(this.#file);
    this.#storage.save(ready);
  }

  #apply(data: Uint8Array): void {
    const { name, amount } = JSON.parse(Buffer.from(data).toString()) as { name: string; amount: number };
    if (this.#applied.has(name)) return;
    this.#applied.add(name);
    this.value += amount;
  }

  stop(): void {
    clearInterval(this.#clock);
    this.#socket.close();
    closeSync(this.#file);
  }
}

export async function main(print: (line: string) => void): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'counter-'));
  const ports = new Map<bigint, number>();
  const [one, two, three] = voters.map((id) => new CounterNode(id, folder, ports)) as [
    CounterNode,
    CounterNode,
    CounterNode,
  ];

  await Promise.all([one.add(1), two.add(10), three.add(100)]);
  print('three nodes have added');

  two.stop();
  await one.add(1000);
  print(`with two nodes left: ${one.value}`);

  const again = new CounterNode(2n, folder, ports);
  await again.add(10_000);
  print(`the third node has recovered from its log: ${again.value}`);

  for (const node of [one, again, three]) node.stop();
  rmSync(folder, { recursive: true });
}
