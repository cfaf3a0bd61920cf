import { dataPrefix } from './application.js';
import type { Host } from './host.js';
import { between, minutes, oneOf, seconds, timestampOf } from './run.js';
import type { Run } from './run.js';
import { exitCodes, linesOf, lostHistory, maxFailuresWhenCalm, tikv } from './tikv-command.js';
import type { Command, Exit } from './tikv-command.js';

/** A complete dump. */
export interface Backup {
  readonly timestamp: bigint;
  /** The file on the host's disk, or `-` for a dump that went through a pipe. */
  readonly file: string;
  /** The dump, if it went through a pipe. */
  readonly stdin: string;
  /** The hold that `--hold-for` has left. */
  readonly hold: string | undefined;
}

const keepSnapshotMs = 3 * minutes;
/** The minimum that remains of `--keep-snapshot` after a kill, since the last renewal can be a minute old. */
const resumableMs = keepSnapshotMs - 70 * seconds;
const holdForMs = 4 * minutes;

/** Dumps the source to a slow file or pipe. After a failure it resumes the dump, or starts a new one if it must. */
export async function dump(run: Run, host: Host, { keepsHold }: { readonly keepsHold: boolean }): Promise<Backup> {
  const { random } = host;
  let job: DumpJob | undefined;
  for (let failuresWhenCalm = 0; failuresWhenCalm < maxFailuresWhenCalm;) {
    const isPipe = random.below(4) === 0;
    job ??= new DumpJob(run, host, isPipe ? '-' : `/${run.world.clock.now()}.dump`, keepsHold && !isPipe);
    if (run.calm.aborted) failuresWhenCalm += 1;
    const outcome = await job.attempt();
    if (typeof outcome === 'object') return outcome;
    if (outcome === 'start again') job = undefined;
    await run.world.clock.sleep(between(random, 1, oneOf(random, [20, 20, 100, 240])) * seconds);
  }
  throw new Error('tikv dump keeps failing after the faults');
}

/** The attempts to write one dump, and what they promise about its history. */
class DumpJob {
  readonly #run: Run;
  readonly #host: Host;
  readonly #file: string;
  readonly #keepsHold: boolean;
  #timestamp = 0n;
  #attempts = 0;
  /** Whether the header is synced. The command syncs it before it writes the next line. */
  #hasDurableHeader = false;
  #hasWrittenEnd = false;

  constructor(run: Run, host: Host, file: string, keepsHold: boolean) {
    this.#run = run;
    this.#host = host;
    this.#file = file;
    this.#keepsHold = keepsHold;
  }

  async attempt(): Promise<Backup | 'resume' | 'start again'> {
    const run = this.#run;
    const file = this.#file;
    const begunAt = this.#timestamp;
    const args = ['dump', file, '--prefix', dataPrefix, '--keep-snapshot', `${keepSnapshotMs}ms`];
    if (this.#keepsHold) args.push('--hold-for', `${holdForMs}ms`);
    if (++this.#attempts > 1) args.push('--resume');
    let wasProtected = false;
    const exit = await tikv(run, this.#host, run.source, args, {
      onWrite: (command, chunk) => this.#afterWrite(command, chunk, () => (wasProtected = true)),
      // A power failure can leave a header that is not recognizable.
      mayExitWith: this.#attempts > 1 && !this.#hasDurableHeader ? [exitCodes.badDump] : [],
    });
    run.promises.withdraw(this.#holder('running'));
    if (exit.code === exitCodes.ok) {
      run.count('dumps');
      if (begunAt === this.#timestamp) run.count('resumedDumps');
      return this.#finish(exit);
    }
    if (lostHistory(exit)) run.count('readsBehindGc');
    if (file === '-' || exit.code === exitCodes.badDump || lostHistory(exit)) return 'start again';
    if (wasProtected && this.#hasDurableHeader && !this.#hasWrittenEnd && isRenewed(exit)) {
      run.promises.setFor(this.#holder('interrupted'), this.#timestamp, resumableMs);
    }
    return 'resume';
  }

  async #afterWrite(command: Command, chunk: string, onProtected: () => void): Promise<void> {
    const { promises, calm } = this.#run;
    const { random } = this.#host;
    const { process } = command;
    if (chunk.startsWith('{"format"')) {
      this.#timestamp = BigInt(linesOf<{ timestamp: string }>(chunk)[0]!.timestamp);
      this.#hasWrittenEnd = false;
    } else if (chunk.startsWith('{"pairs"')) {
      this.#hasDurableHeader = true;
    } else {
      this.#hasDurableHeader = this.#hasWrittenEnd = true;
      return promises.withdraw(this.#holder('interrupted'));
    }
    if (calm.aborted) return;
    onProtected();
    const isProtected = (): boolean => process.isAlive() && !process.signal.aborted && isRenewed(command);
    promises.set(this.#holder('running'), () => (isProtected() ? this.#timestamp : undefined));
    await process.io(between(random, 1, oneOf(random, [10, 150])) * seconds);
    promises.withdraw(this.#holder('running'));
  }

  #finish(exit: Exit): Backup {
    const file = this.#file;
    const timestamp = this.#timestamp;
    if (file === '-') return { timestamp, file, stdin: exit.stdout, hold: undefined };
    const { hold } = linesOf<{ hold?: string }>(exit.stdout)[0]!;
    if (this.#keepsHold && !exit.process.wasPaused()) {
      this.#run.promises.setFor(keptHolder(file), timestamp, holdForMs - 30 * seconds);
    }
    return { timestamp, file, stdin: '', hold };
  }

  #holder(state: string): string {
    return `the ${state} dump ${this.#file} of ${this.#host.name}`;
  }
}

/** Whether a dump has renewed its hold on time, as far as its user can tell. */
function isRenewed({ process, stderr }: Command | Exit): boolean {
  return !process.wasPaused() && !/cannot hold back|not be renewed/.test(stderr);
}

function keptHolder(file: string): string {
  return `the finished dump ${file}`;
}

interface WatchLine {
  readonly type: 'put' | 'delete' | 'checkpoint';
  readonly key: string;
  readonly value: string;
  readonly timestamp: string;
  readonly position: string;
}

/** Brings a dump up to date with `tikv watch`, which continues from its last checkpoint, and then removes the dump's hold. */
export async function watchAfter(run: Run, host: Host, backup: Backup): Promise<void> {
  const { source, findings, promises } = run;
  const goal = await timestampOf(run, source);
  const changes: WatchLine[] = [];
  let { timestamp } = backup;
  let position = `${timestamp}`;
  const checkpointsOf = (output: string): WatchLine[] =>
    linesOf<WatchLine>(output).filter(({ type }) => type === 'checkpoint');
  const onWrite = (command: Command): void => {
    if (BigInt(checkpointsOf(command.stdout).at(-1)?.timestamp ?? 0) >= goal) command.interrupt();
  };
  while (timestamp < goal) {
    const args = ['watch', '--prefix', dataPrefix, '--checkpoints', '--after', position];
    const exit = await tikv(run, host, source, args, { onWrite });
    if (lostHistory(exit)) {
      run.count('readsBehindGc');
      break;
    }
    const lines = linesOf<WatchLine>(exit.stdout);
    const last = lines.findLastIndex(({ type }) => type === 'checkpoint');
    changes.push(...lines.slice(0, last + 1));
    if (last >= 0) [position, timestamp] = [lines[last]!.position, BigInt(lines[last]!.timestamp)];
    await run.world.clock.sleep(seconds);
  }
  const updated = (): Map<string, string> => {
    const pairs = new Map(source.log.at(backup.timestamp, dataPrefix));
    for (const { type, key, value } of changes) {
      if (type === 'put') pairs.set(key, value);
      else if (type === 'delete') pairs.delete(key);
    }
    return pairs;
  };
  const what = `the watch from ${backup.timestamp} to ${timestamp}`;
  findings.expectEqual('copy', what, updated, () => source.log.at(timestamp, dataPrefix));
  if (timestamp >= goal) run.count('watchesAfterDumps');
  promises.withdraw(keptHolder(backup.file));
  if (backup.hold === undefined) return;
  await tikv(run, host, source, ['holds', '--remove', backup.hold], { mayExitWith: [exitCodes.notFound] });
}
