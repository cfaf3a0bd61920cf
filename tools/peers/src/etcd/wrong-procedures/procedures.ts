import { rejects } from 'node:assert';
import { cpSync, renameSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { eventually } from '../../runner/eventually.js';
import type { EtcdFlags } from '../etcd-servers.js';
import type { Machine } from './machine.js';

/** Three running members, whose key `day` has the value `today`. */
export interface Scene {
  /** `a` is the leader. */
  readonly a: Machine;
  readonly b: Machine;
  readonly c: Machine;
  /** The backups that were saved while `day` had these values. */
  readonly monday: string;
  readonly tuesday: string;
  /** The keys that every later read must return. */
  readonly acknowledged: string[];
}

export interface Procedure {
  readonly title: string;
  readonly run: (scene: Scene) => Promise<unknown>;
  /** The members that must go on serving. @default a and b */
  readonly serving?: readonly ('a' | 'b' | 'c')[];
  /** The value of `day` that clients may read. @default 'today' */
  readonly served?: string;
  /** The value of `day` that the data of `a` must keep. @default 'today' */
  readonly kept?: string;
  /** No server can tell this mistake from an intended command, so it may do the harm that it does on etcd. */
  readonly isUndetectable?: boolean;
}

const bump = { 'bump-revision': '1000000000', 'mark-compacted': 'true' };

export const procedures: readonly Procedure[] = [
  { title: 'one follower is restored', run: ({ c, tuesday }) => restore([c, tuesday]) },
  {
    title: 'the leader is restored with a bump',
    run: ({ a, tuesday }) => restore([a, tuesday, bump]),
    serving: ['b', 'c'],
    kept: 'tuesday',
  },
  {
    title: 'one member is restored with a new token',
    run: ({ c, tuesday }) => restore([c, tuesday, { 'initial-cluster-token': 'new' }]),
  },
  {
    title: 'two members are restored',
    run: ({ b, c, tuesday }) => restore([b, tuesday], [c, tuesday]),
    serving: ['b', 'c'],
    served: 'tuesday',
  },
  {
    title: 'the members are restored from different backups',
    run: ({ a, b, c, monday, tuesday }) => restore([a, tuesday], [b, tuesday], [c, monday]),
    served: 'tuesday',
    kept: 'tuesday',
  },
  {
    title: 'two members are restored, and the third starts empty',
    async run({ a, b, c, tuesday }) {
      await Promise.all([a, b, c].map((member) => member.wipe()));
      await c.start();
      await restore([a, tuesday], [b, tuesday]);
    },
    served: 'tuesday',
    kept: 'tuesday',
  },
  {
    title: 'one member of a restored cluster is restored again',
    async run({ a, b, c, tuesday }) {
      await restore([a, tuesday], [b, tuesday], [c, tuesday]);
      await eventually('the restored cluster serves', () => c.put('day', 'today'));
      await restore([c, tuesday]);
    },
  },
  {
    title: 'a restore names the directory of a running member',
    run: ({ a, tuesday }) => rejects(a.restore(tuesday)),
    serving: ['a', 'b', 'c'],
  },
  {
    title: 'two directories are swapped',
    async run({ b, c }) {
      await Promise.all([b.kill(), c.kill()]);
      await Promise.all([b.start({ 'data-dir': c.dataDir }), c.start({ 'data-dir': b.dataDir })]);
    },
    serving: [],
  },
  {
    title: "a member starts on a copy of another's directory",
    async run({ b, c }) {
      await copy(b, `${c.dataDir}.copy`);
      await c.kill();
      await c.start({ 'data-dir': `${c.dataDir}.copy` });
    },
  },
  {
    title: 'a member starts on an old copy of its volume',
    async run({ c }) {
      await eventually('a write', () => c.put('day', 'wednesday'));
      await copy(c, `${c.dataDir}.old`);
      await eventually('a write', () => c.put('day', 'today'));
      await c.wipe();
      renameSync(`${c.dataDir}.old`, c.dataDir);
      await c.start();
    },
  },
  ...['new', 'existing'].map((state) => ({
    title: `an emptied member starts with --initial-cluster-state=${state}`,
    async run({ c }: Scene) {
      await c.wipe();
      await c.start({ 'initial-cluster-state': state });
    },
  })),
  {
    title: 'a member that was added again starts with --initial-cluster-state=new',
    async run({ a, c }) {
      const { header } = (await c.call<{ header: { member_id: string } }>('maintenance/status'))!;
      await c.wipe();
      const change = (action: string, request: object) =>
        eventually(action, async () => (await a.call(`cluster/member/${action}`, request)) !== undefined);
      await change('remove', { ID: header.member_id });
      await change('add', { peerURLs: [c.identity['initial-advertise-peer-urls']] });
      await c.start();
    },
  },
  {
    title: "a member's WAL is deleted",
    async run({ c }) {
      await c.kill();
      for (const wal of ['log', 'member/wal']) rmSync(join(c.dataDir, wal), { recursive: true, force: true });
      await c.start();
    },
  },
  {
    title: '--force-new-cluster is used beside a live majority',
    async run({ a, c, acknowledged }) {
      await c.kill();
      // The majority takes writes until it hears from the member. Without this one, that harm would depend on a race.
      await eventually('a write', () => a.put('meanwhile', 'x'));
      acknowledged.push('meanwhile');
      await c.start({ 'force-new-cluster': 'true' });
    },
    isUndetectable: true,
  },
];

/** Stops and empties the members, restores a file on each, and starts them. */
async function restore(...targets: (readonly [Machine, string, EtcdFlags?])[]): Promise<void> {
  await Promise.all(targets.map(([member]) => member.wipe()));
  await Promise.all(targets.map(([member, file, flags]) => member.restore(file, flags)));
  await Promise.all(targets.map(([member]) => member.start()));
}

/** Stops a member, copies its directory without the lock's socket, and starts it again. */
async function copy(member: Machine, to: string): Promise<void> {
  await member.kill();
  cpSync(member.dataDir, to, { recursive: true, filter: (path) => !basename(path).startsWith('.lock-') });
  await member.start();
  await eventually('the member serves again', async () => (await member.read()) !== undefined);
}
