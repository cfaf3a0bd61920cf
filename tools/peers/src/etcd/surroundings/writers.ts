import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../runner/eventually.js';
import type { LocalCluster } from '../deploy/local-cluster.js';

const pauseMs = 100;
/** Large enough to use up the preallocated part of a WAL in seconds. */
const valueBytes = 8 * 1024;

/** One client for each member, which keeps writing new keys and remembers those that were acknowledged. */
export class Writers {
  readonly #cluster: LocalCluster;
  readonly #acknowledged: string[] = [];
  /** By member: the number of its last acknowledged write, and the error of its last failed one. */
  readonly #latest = new Map<number, number>();
  readonly #errors = new Map<number, unknown>();
  #started = 0;
  #isStopped = false;

  constructor(cluster: LocalCluster) {
    this.#cluster = cluster;
    for (const member of cluster.members) void this.#write(member);
  }

  /** Waits until each of the members has acknowledged a write that starts after this call. */
  async untilAcknowledged(members = this.#cluster.members): Promise<void> {
    const started = this.#started;
    for (const member of members) {
      await eventually(`a write through member ${member}`, async () => {
        assert.ok((this.#latest.get(member) ?? 0) > started, String(this.#errors.get(member)));
        return true;
      });
    }
  }

  /** Checks that every member returns all the writes that were acknowledged before this call. */
  async assertNothingLost(): Promise<void> {
    const expected = [...this.#acknowledged];
    const range = { key: btoa('written/'), range_end: btoa('written0') };
    for (const member of this.#cluster.members) {
      let response = '';
      await eventually(`a read through member ${member}`, async () => {
        response = await this.#cluster.post(member, '/v3/kv/range', range);
        return true;
      });
      const { kvs = [] } = JSON.parse(response) as { kvs?: { key: string; value: string }[] };
      const found = new Map(kvs.map(({ key, value }) => [atob(key), value]));
      const lost = expected.filter((key) => found.get(key) !== valueOf(key));
      assert.deepEqual(lost, [], `member ${member} has lost ${lost.length} of ${expected.length} acknowledged writes`);
    }
  }

  /** Starts no more writes. */
  stop(): void {
    this.#isStopped = true;
  }

  async #write(member: number): Promise<void> {
    for (; !this.#isStopped; await sleep(pauseMs)) {
      const number = (this.#started += 1);
      const key = `written/${number}`;
      try {
        await this.#cluster.post(member, '/v3/kv/put', { key: btoa(key), value: valueOf(key) });
        this.#acknowledged.push(key);
        this.#latest.set(member, number);
      } catch (error) {
        this.#errors.set(member, error);
      }
    }
  }
}

function valueOf(key: string): string {
  return Buffer.alloc(valueBytes, key).toString('base64');
}
