import { InteractionEnv, performInteraction } from '@tikv-client/raft/rafttest';
import { SeededRandom } from '@tikv-client/runtime';
import { parseScript } from '@tikv-client/simulator';
import type { Outcome, ScriptLine } from './etcd-raft.js';

/** A script and its outcomes on our Raft. */
export interface RandomScript {
  readonly lines: readonly ScriptLine[];
  readonly outcomes: readonly Outcome[];
}

/** Generates a random script while running it, so that most commands make sense in the cluster's current state. */
export function randomScript(seed: number, length: number): RandomScript {
  const author = new Author(new SeededRandom(seed));
  const lines: ScriptLine[] = [];
  const outcomes: Outcome[] = [];
  while (lines.length < length) {
    const next = lines.length === 0 ? author.begin() : author.next();
    try {
      outcomes.push({ output: author.perform(next) });
      lines.push(next);
    } catch (error) {
      const aborted = (error as Error).message;
      // Omit a command that never stabilizes, because etcd's raft would loop forever on it.
      if (!aborted.startsWith('not stable')) {
        outcomes.push({ aborted });
        lines.push(next);
      }
      break;
    }
  }
  return { lines, outcomes };
}

class Author {
  readonly #random: SeededRandom;
  readonly #env = new InteractionEnv();
  #async = false;

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  perform({ line, input }: ScriptLine): string {
    const [command] = parseScript(`${line}\n${input === '' ? '' : `${input}\n`}----\n`)[0]!.commands;
    return performInteraction(this.#env, command!);
  }

  #chance(probability: number): boolean {
    return this.#random.next() < probability;
  }

  #below(bound: number): number {
    return this.#random.below(bound);
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[this.#below(choices.length)]!;
  }

  #id(): number {
    return 1 + this.#below(this.#env.members.length);
  }

  /** Picks a member, usually a leader. */
  #leader(): number {
    const leaders = this.#env.members.filter(({ node }) => node.status().raftState === 'StateLeader');
    return leaders.length === 0 || this.#chance(0.1) ? this.#id() : Number(this.#pick(leaders).id);
  }

  begin(): ScriptLine {
    const voters = this.#pick([1, 2, 3, 3, 3, 4, 5]);
    const learners = this.#chance(0.2) ? 1 : 0;
    const spare = this.#below(3);
    const ids = (from: number, count: number): string =>
      `(${Array.from({ length: count }, (_, at) => from + at).join(',')})`;
    let line = `add-nodes ${voters + learners + spare} voters=${ids(1, voters)}`;
    if (learners > 0) line += ` learners=${ids(voters + 1, learners)}`;
    line += ` index=${this.#pick([2, 3, 10])}`;
    this.#async = this.#chance(0.3);
    if (this.#async) line += ' async-storage-writes=true';
    if (this.#chance(0.3)) line += ' prevote=true';
    const checked = this.#chance(0.3);
    if (checked) line += ' checkquorum=true';
    if (checked && this.#chance(0.3)) line += ' read-only=lease-based';
    if (this.#chance(0.2)) line += ` inflight=${1 + this.#below(4)}`;
    if (this.#chance(0.2)) line += ` max-committed-size-per-ready=${1 + this.#below(60)}`;
    if (this.#chance(0.2)) line += ' step-down-on-removal=true';
    if (this.#chance(0.05)) line += ' disable-conf-change-validation=true';
    const size = this.#chance(0.2) ? this.#below(60) : undefined;
    if (size !== undefined)
      line += ` max-size-per-msg=${size}${line.includes('committed') ? '' : ' max-committed-size-per-ready=90'}`;
    if (size !== undefined && this.#chance(0.5)) line += ` max-inflight-bytes=${size + 1 + this.#below(20)}`;
    if (this.#chance(0.1)) line += ` max-uncommitted-size=${1 + this.#below(30)}`;
    if (this.#chance(0.1)) line += ' disable-proposal-forwarding=true';
    if (this.#chance(0.1)) line += ` election-tick=${2 + this.#below(4)}`;
    return { line, input: '' };
  }

  next(): ScriptLine {
    const weights = this.#weights();
    let at = this.#below(weights.reduce((sum, [weight]) => sum + weight, 0));
    for (const [weight, write] of weights) {
      at -= weight;
      if (at < 0) {
        const [line, input = ''] = write();
        return { line, input };
      }
    }
    throw new Error('unreachable');
  }

  #weights(): readonly (readonly [number, () => readonly [line: string, input?: string]])[] {
    const one = (name: string) => (): readonly [string] => [`${name} ${this.#id()}`];
    return [
      [14, () => ['stabilize']],
      [8, () => [`stabilize ${this.#some().join(' ')}`]],
      [14, () => [`process-ready ${this.#some().join(' ')}`]],
      [16, () => this.#deliver()],
      [this.#async ? 8 : 0, () => [`process-append-thread ${this.#some().join(' ')}`]],
      [this.#async ? 8 : 0, () => [`process-apply-thread ${this.#some().join(' ')}`]],
      [14, () => [`propose ${this.#leader()} ${this.#word()}`]],
      [7, () => this.#confChange()],
      [4, one('campaign')],
      [4, one('tick-election')],
      [7, () => [`tick-heartbeat ${this.#leader()}`]],
      [2, () => [`set-randomized-election-timeout ${this.#id()} timeout=${1 + this.#below(7)}`]],
      [3, () => [`transfer-leadership from=${this.#leader()} to=${this.#id()}`]],
      [2, one('forget-leader')],
      [2, () => [`report-unreachable ${this.#leader()} ${this.#id()}`]],
      [3, () => this.#compact()],
      [1, () => [`send-snapshot ${this.#leader()} ${this.#id()}`]],
      [2, () => [`status ${this.#leader()}`]],
      [1, one('raft-log')],
      [1, () => ['raft-state']],
      [4, () => [`read-index ${this.#chance(0.7) ? this.#leader() : this.#id()} ${this.#word()}`]],
      [2, () => [`report-snapshot ${this.#leader()} ${this.#id()} status=${this.#pick(['finish', 'failure'])}`]],
      [3, one('duplicate-msgs')],
      [2, one('restart')],
    ];
  }

  #some(): number[] {
    const ids = this.#env.members.map(({ id }) => Number(id)).filter(() => this.#chance(0.4));
    return ids.length === 0 ? [this.#id()] : ids;
  }

  #word(): string {
    return 'x'.repeat(this.#below(12)) + String(this.#below(100));
  }

  #deliver(): [string] {
    const chosen = this.#some();
    const dropped = this.#some().filter((id) => !chosen.includes(id));
    let line = 'deliver-msgs';
    const to = ` ${chosen.join(' ')}`;
    const drop = dropped.length > 0 && this.#chance(0.4) ? ` drop=(${dropped.join(',')})` : '';
    line += this.#chance(0.5) ? to + drop : drop + to;
    if (this.#chance(0.2))
      line += ` type=${this.#pick(['MsgApp', 'MsgAppResp', 'MsgHeartbeat', 'MsgHeartbeatResp', 'MsgSnap'])}`;
    return [line];
  }

  #confChange(): [string, string] {
    const options = this.#pick([
      '',
      '',
      '',
      ' transition=implicit',
      ' transition=explicit',
      ' transition=auto',
      ' v1=true',
    ]);
    const count = options === ' v1=true' ? 1 : this.#pick([0, 1, 1, 1, 2, 3]);
    const changes = Array.from(
      { length: count },
      () => `${this.#pick(['v', 'v', 'v', 'l', 'r', 'r', 'u'])}${this.#id()}`,
    );
    return [`propose-conf-change ${this.#leader()}${options}`, changes.join(' ')];
  }

  #compact(): [string] {
    const member = this.#pick(this.#env.members);
    const { applied } = member.node.status();
    return [`compact ${member.id} ${this.#chance(0.7) ? applied : applied - 1n}`];
  }
}
