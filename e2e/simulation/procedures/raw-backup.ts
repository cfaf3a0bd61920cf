import { textOf } from './commit-log.js';
import { Host } from './host.js';
import { minutes, seconds } from './run.js';
import type { Run } from './run.js';
import { untilDone } from './tikv-command.js';

const prefix = 'raw/';
const keysPerTtl = 10;
const briefSeconds = 60n;
const longSeconds = 7200n;
/** Stores count whole seconds, and the TTL is converted twice. */
const roundingMs = 4 * seconds;

/** Writes raw keys to the source, and moves them to the standby cluster with `dump --raw`. They must expire there on time. */
export async function backUpRawKeys(run: Run): Promise<void> {
  const { world, source, standby, findings } = run;
  const { clock } = world;
  const host = new Host(run, 'raw-backup');
  const pairs = [0n, briefSeconds, longSeconds].flatMap((ttlSeconds) =>
    Array.from({ length: keysPerTtl }, (_, at) => ({
      key: `${prefix}${at}/${ttlSeconds}`,
      value: '.'.repeat(at),
      ttlSeconds,
    })),
  );
  const expiresAtMs = clock.monotonic() + Number(longSeconds) * seconds;
  try {
    await source.observer.raw.batchPut(pairs, { timeoutMs: seconds });
  } catch {
    // A fault in the first second leaves the keys and their expiry uncertain.
    return;
  }

  await clock.sleep(host.random.below(minutes));
  const startedMs = clock.monotonic();
  // A power failure can damage an unfinished file beyond recognition, so each attempt takes a new one.
  const dumpArgs = (attempt: number): string[] => ['dump', `/${attempt}.dump`, '--raw', '--prefix', prefix];
  const file = `/${(await untilDone(run, host, source, dumpArgs)).attempts}.dump`;
  const dumpMs = clock.monotonic() - startedMs;
  const waitMs = host.random.below(minutes);
  await clock.sleep(waitMs);
  await untilDone(run, host, standby, (attempt) => ['restore', file, ...(attempt > 1 ? ['--resume'] : [])]);
  // A TTL is relative, so a key can live longer by the time that a command was held up. It must not expire early.
  const heldUpMs = clock.monotonic() - startedMs - waitMs;
  await clock.sleep(dumpMs + Number(briefSeconds) * seconds + roundingMs);

  const { raw } = standby.observer;
  const call = { timeoutMs: 2 * minutes };
  const restored = new Map<string, string>();
  for (const { key, value } of await raw.scan({ prefix }, { ...call, limit: pairs.length })) {
    const askedMs = clock.monotonic();
    const leftMs = Number(await raw.getKeyTtl(key, call)) * seconds;
    const isEarly = clock.monotonic() + leftMs < expiresAtMs - roundingMs;
    const isLate = askedMs + leftMs > expiresAtMs + heldUpMs + roundingMs;
    const expiry = leftMs === 0 ? 'never' : isEarly ? 'early' : isLate ? 'late' : 'on time';
    restored.set(textOf(key), `${expiry} ${textOf(value)}`);
  }
  const alive = pairs.filter(({ ttlSeconds }) => ttlSeconds !== briefSeconds);
  const expected = new Map(
    alive.map(({ key, value, ttlSeconds }) => [key, `${ttlSeconds === 0n ? 'never' : 'on time'} ${value}`]),
  );
  findings.expectEqual(
    'restore',
    'the restore of raw keys',
    () => restored,
    () => expected,
  );
  run.count('rawRestores');
}
