import { InvalidArgumentError } from 'tikv-client';
import type { Change, TikvClient } from 'tikv-client';
import { textOf } from './commit-log.js';
import { Host } from './host.js';
import type { Process } from './host.js';
import { seconds, timestampOf } from './run.js';
import type { Run } from './run.js';

interface ConsumerOptions {
  readonly name: string;
  readonly prefix: string;
  /**
   * A durable consumer protects its position, and stores it atomically with the changes. Any other one does neither,
   * and has a buffer that a restore overflows.
   */
  readonly isDurable: boolean;
}

const ttlSeconds = 240n;
/** The minimum time that the hold still lasts after a batch, even if an outage made the preceding renewals fail. */
const protectedMs = 120 * seconds;
const smallBufferBytes = 2 ** 16;

/** A program that keeps a copy of a prefix with `follow`. The copy and the position survive its processes. */
export class Consumer {
  readonly #run: Run;
  readonly #host: Host;
  readonly #options: ConsumerOptions;
  readonly #copy = new Map<string, string>();
  #position: string | undefined;

  constructor(run: Run, options: ConsumerOptions) {
    this.#run = run;
    this.#options = options;
    this.#host = new Host(run, options.name);
  }

  /** Follows the source until the faults end. */
  run(): Promise<void> {
    return this.#host.service(this.#run.source, (client, process) => this.#follow(client, process));
  }

  /** Follows the source up to the present. Without faults, that must succeed. */
  async catchUp(): Promise<void> {
    const { source, findings } = this.#run;
    const host = this.#host;
    const goal = await timestampOf(this.#run, source);
    const hasArrived = await host.job('consumer', (process) =>
      host.withClient(source, process, async (client) => this.#follow(client, process, goal).then(() => true)),
    );
    if (hasArrived !== true) findings.add('progress', `${host.name} does not catch up after the faults`);
  }

  /** Checks that the standby cluster, which has a different history, rejects the saved position. */
  async tryOnStandby(host: Host): Promise<void> {
    const { standby, findings } = this.#run;
    const after = this.#position;
    if (after === undefined) return;
    const accepted = new Error('accepted');
    const fail = (): Promise<never> => Promise.reject(accepted);
    await host.job('consumer', (process) =>
      host.withClient(standby, process, async (client) => {
        const options = { after, clear: fail, apply: fail, save: fail, signal: process.signal };
        await client.txn.follow({ prefix: this.#options.prefix }, options).catch((error: unknown) => {
          if (error instanceof InvalidArgumentError) this.#run.count('positionsRejected');
          else if (error === accepted) findings.add('copy', `the standby cluster accepts the source's position`);
          else throw error;
        });
      }),
    );
  }

  /** Runs `follow`. Each callback waits for I/O, so a kill can come between any two of them. */
  async #follow(client: TikvClient, process: Process, goal?: bigint): Promise<void> {
    const run = this.#run;
    const { name, prefix, isDurable } = this.#options;
    const arrived = new Error('arrived');
    let isChecked = false;
    if (this.#position !== undefined) run.count('resumedConsumers');
    const following = client.txn.follow(
      { prefix },
      {
        ...(isDurable ? { protect: { id: name, ttlSeconds } } : { bufferBytes: smallBufferBytes, previous: false }),
        after: this.#position,
        signal: process.signal,
        clear: async (reason) => {
          await process.io();
          run.world.note(`${name} copies its range: ${reason}`);
          if (reason !== 'start') run.count('recopies');
          if (reason === 'lateChange') run.findings.add('copy', `${name} has received a change too late`);
          this.#copy.clear();
          isChecked = false;
        },
        apply: async ({ changes, position }) => {
          await process.io();
          for (const change of changes) this.#apply(change);
          if (isDurable) this.#save(position);
          isChecked = false;
        },
        save: async (position) => {
          await process.io();
          this.#save(position);
        },
        onSynced: (timestamp) => {
          if (isDurable && !process.wasPaused()) run.promises.setFor(name, timestamp, protectedMs);
          const hasArrived = goal !== undefined && timestamp >= goal;
          // An unchanged copy can be wrong too, if a change was lost.
          if (!isChecked || hasArrived || this.#host.random.below(8) === 0) this.#check(timestamp);
          isChecked = true;
          if (hasArrived) throw arrived;
        },
      },
    );
    await following.catch((error: unknown) => {
      if (error !== arrived) throw error;
    });
  }

  #save(position: string): void {
    this.#position = position;
    this.#run.promises.withdraw(this.#options.name);
  }

  #apply(change: Change): void {
    const { name, isDurable } = this.#options;
    const key = textOf(change.key);
    // `previous` cannot tell an empty value from none.
    const previous = change.previous === undefined ? '' : textOf(change.previous);
    if (isDurable && previous !== (this.#copy.get(key) ?? '')) {
      this.#run.findings.add('copy', `${name} has missed or repeated a change of ${key} before ${change.commitTs}`);
    }
    if (change.type === 'put') this.#copy.set(key, textOf(change.value));
    else this.#copy.delete(key);
  }

  #check(timestamp: bigint): void {
    const { source, findings } = this.#run;
    const { name, prefix } = this.#options;
    const copy = new Map(this.#copy);
    const expected = () => source.log.at(timestamp, prefix);
    findings.expectEqual('copy', `the copy of ${name} at ${timestamp}`, () => copy, expected);
    this.#run.count('copiesChecked');
  }
}
