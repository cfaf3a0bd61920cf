import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { everyEngine, needEngine } from '../../../etcd-server/test/engines.js';
import type { EngineName } from '../../../etcd-server/test/engines.js';
import { membersOnDisk } from './members-on-disk.js';
import type { Files, MemberOnDisk } from './members-on-disk.js';

/** DAMAGE_SWEEP=wide cuts each file at more places, and gives three members the histories of one. */
const isWide = process.env['DAMAGE_SWEEP'] === 'wide';
const shares = isWide ? [0.02, 0.1, 0.25, 0.4, 0.5, 0.6, 0.75, 0.9, 0.99] : [0.5];

interface History {
  readonly engine: EngineName;
  readonly size: number;
  readonly end: 'stopped' | 'killed';
  readonly snapshotCount: number;
}

const histories = everyEngine.flatMap((engine) =>
  [1, 3].flatMap((size) =>
    (['stopped', 'killed'] as const)
      .flatMap((end) => [10, 10_000].map((snapshotCount): History => ({ engine, size, end, snapshotCount })))
      .filter(({ end, snapshotCount }) => isWide || size === 1 || (end === 'stopped' && snapshotCount === 10)),
  ),
);

/** Writes keys, with a flush in between. Returns every state of the first member, its older files, and all final files. */
async function runHistory(members: readonly MemberOnDisk[], { end }: History) {
  const first = members[0]!;
  await Promise.all(members.map((member) => member.start()));
  const states = [await first.state()];
  const copies: Files[] = [];
  for (let key = 0; key < 24; key++) {
    await first.put(`key-${key}`);
    states.push(await first.state());
    if (key === 3 || key === 19) copies.push(first.read());
    if (key === 12) await first.defragment();
  }
  // A linearizable read waits until that member has every entry.
  for (const member of members) await member.state();
  const killed = members.map((member) => member.read());
  await Promise.all(members.map((member) => member.stop()));
  return { states, copies, files: end === 'killed' ? killed : members.map((member) => member.read()) };
}

/** Every way to damage one file, as its path, a name and the new content. */
function* damagesOf(files: Files, copies: readonly Files[]): Generator<[string, string, Buffer | undefined]> {
  for (const [path, bytes] of Object.entries(files)) {
    // These files of RocksDB hold no data.
    if (!isWide && /OPTIONS|SESSION_ID|LOCK|LOG|IDENTITY/.test(path)) continue;
    const length = bytes.findLastIndex(Boolean) + 1;
    yield [path, 'removed', undefined];
    yield [path, 'emptied', Buffer.alloc(0)];
    for (const share of shares) yield [path, `cut to ${share}`, bytes.subarray(0, Math.floor(length * share))];
    for (const [at, { [path]: older }] of copies.entries()) {
      if (older !== undefined && !older.equals(bytes)) yield [path, `replaced by copy ${at}`, older];
    }
  }
}

test.for(histories)(
  '$size $end on $engine with a snapshot every $snapshotCount entries: one damaged file gives exact data or no start',
  { timeout: 600_000 },
  async (history, context) => {
    const { engine, size, snapshotCount } = history;
    needEngine(engine, context);
    const timing = ['--heartbeat-interval=20', '--election-timeout=200'];
    const members = await membersOnDisk(size, `--engine=${engine}`, `--snapshot-count=${snapshotCount}`, ...timing);
    const { states, copies, files } = await runHistory(members, history);
    const [damaged, ...others] = members as [MemberOnDisk, ...MemberOnDisk[]];
    const outcomes: Record<string, string> = {};
    for (const [path, name, bytes] of damagesOf(files[0]!, copies)) {
      const { [path]: _intact, ...rest } = files[0]!;
      const left = bytes === undefined ? rest : { ...rest, [path]: bytes };
      for (const [at, member] of members.entries()) member.write(at === 0 ? left : files[at]!);
      const [serves] = await Promise.all(members.map((member) => member.start()));
      const state = serves ? await damaged.state() : undefined;
      for (const other of others) expect(await other.state(), `${path} ${name}`).toBe(states.at(-1));
      await Promise.all(members.map((member) => member.stop()));

      let outcome = `serves ${state}`;
      if (state === states.at(-1)) outcome = 'exact';
      // A sole member's WAL that has lost its end looks like that of a crash, unless another file is newer.
      else if (size === 1 && path.startsWith('log/') && states.includes(state!)) outcome = 'no trace';
      else if (state === undefined) {
        const refusal = damaged.lines.at(-1)!;
        const isExplained = refusal.includes(path.split('/')[0]!) && refusal.includes('snapshot save FILE --data-dir');
        outcome = isExplained ? 'refused' : refusal;
        if (!isDeepStrictEqual(damaged.read(), left)) outcome = `changes its files: ${refusal}`;
      }
      outcomes[`${path} ${name}`] = outcome;
    }
    const hasNewerFile = engine === 'rocksdb' || history.end === 'stopped';
    const allowed = ['exact', 'refused', ...(hasNewerFile ? [] : ['no trace'])];
    expect(Object.entries(outcomes).filter(([, outcome]) => !allowed.includes(outcome))).toEqual([]);
    expect(Object.values(outcomes)).toContain('refused');
  },
);
