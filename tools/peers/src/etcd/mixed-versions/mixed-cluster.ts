import { deepStrictEqual, strictEqual } from 'node:assert';
import { eventually } from '../../runner/eventually.js';
import type { EtcdProgram } from '../etcd-servers.js';
import type { Member } from './member.js';

/**
 * Members snapshot after this many entries and keep fewer in their log, so a member that misses one round of writes
 * needs a snapshot.
 */
export const snapshotCount = 10;

const base64 = (text: string): string => Buffer.from(text).toString('base64');

/** Operations on the members of a cluster, with a model of what they have acknowledged. */
export class MixedCluster {
  readonly #members: readonly Member[];
  readonly #hasHashes: boolean;
  readonly #values = new Map<string, string>();
  /** The key attached to each lease. */
  readonly #leases = new Map<number, string>();
  readonly #roles: string[] = [];

  /** `hasHashes` is false for `etcd-tikv`, which does not serve `HashKV`. */
  constructor(members: readonly Member[], { hasHashes = true } = {}) {
    this.#members = members;
    this.#hasHashes = hasHashes;
  }

  async moveLeaderTo(target: Member): Promise<void> {
    const { id } = await target.status();
    await eventually('leadership moves', async () => {
      const statuses = await Promise.all(this.#members.map((member) => member.status()));
      if (statuses.every(({ leader }) => leader === id)) return true;
      const leader = this.#members[statuses.findIndex((status) => status.leader === status.id)];
      await leader?.call('maintenance/transfer-leadership', { targetID: id });
      return false;
    });
  }

  /** Sends each kind of write through each of `members`. Followers forward them to the leader. */
  async write(members: readonly Member[] = this.#members): Promise<void> {
    for (const member of members) {
      const lease = this.#leases.size + 1;
      const key = (name: string): string => base64(`${lease}/${name}`);
      await member.call('lease/grant', { ID: lease, TTL: 3600 });
      await member.call('kv/put', { key: key('leased'), value: key('leased'), lease });
      this.#leases.set(lease, key('leased'));
      this.#values.set(key('leased'), key('leased'));
      for (let count = 0; count < snapshotCount; count++) {
        await member.call('kv/put', { key: key('counter'), value: base64(String(count)) });
      }
      const { header } = await member.call('kv/txn', {
        compare: [{ key: key('counter'), target: 'VERSION', version: snapshotCount }],
        success: [
          { request_delete_range: { key: key('counter') } },
          { request_put: { key: key('done'), value: base64('yes') } },
        ],
      });
      this.#values.set(key('done'), base64('yes'));
      const revision = Number(header.revision) - 3;
      await member.call('kv/compaction', { revision, physical: true });
      if (this.#hasHashes) await compareCompactionHashes(members, revision);
      await member.call('auth/role/add', { name: `role-${lease}` });
      this.#roles.push(`role-${lease}`);
    }
  }

  /**
   * Kills `follower`, writes until the leader has compacted the entries that the follower needs, and restarts it with
   * `program`.
   */
  async sendSnapshot(leader: Member, follower: Member, program: EtcdProgram): Promise<void> {
    await this.moveLeaderTo(leader);
    await follower.stop('SIGKILL');
    const running = this.#members.filter((member) => member !== follower);
    await this.write(running);
    await follower.start(program);
    const { id } = await leader.status();
    await eventually('a snapshot arrives from the leader', async () => (await follower.snapshotsFrom(id)) > 0);
  }

  /** Checks that every member has exactly the acknowledged keys, leases and roles, and the same history. */
  async verify(): Promise<void> {
    const histories = [];
    for (const member of this.#members) {
      const all = { key: base64('\0'), range_end: base64('\0') };
      const { kvs, header } = await member.call<{ kvs: { key: string; value: string }[] }>('kv/range', all);
      deepStrictEqual(new Map(kvs.map(({ key, value }) => [key, value])), this.#values);
      for (const [ID, key] of this.#leases) {
        deepStrictEqual((await member.call<{ keys: string[] }>('lease/timetolive', { ID, keys: true })).keys, [key]);
      }
      deepStrictEqual((await member.call<{ roles: string[] }>('auth/role/list')).roles, this.#roles.toSorted());
      const hash = this.#hasHashes ? (await member.call<{ hash: number }>('maintenance/hashkv')).hash : undefined;
      histories.push(JSON.stringify({ hash, revision: header.revision, kvs }));
    }
    strictEqual(new Set(histories).size, 1, `the members' histories differ:\n${histories.join('\n')}`);
  }
}

/** Checks that the members remember the same hash for the compaction at `revision`. */
async function compareCompactionHashes(members: readonly Member[], revision: number): Promise<void> {
  const hashes = new Set<number>();
  for (const member of members) {
    // A linearizable read brings the member up to date first.
    await member.call('kv/range', { key: base64('any') });
    const found = await member.call<{ hash: number; compact_revision: string }>('maintenance/hashkv', { revision });
    // A member that has received the compaction in a snapshot remembers no hash for it.
    if (Number(found.compact_revision) < revision) hashes.add(found.hash);
  }
  strictEqual(hashes.size, 1, `the compaction at revision ${revision} has the hashes [${[...hashes].join(', ')}]`);
}
