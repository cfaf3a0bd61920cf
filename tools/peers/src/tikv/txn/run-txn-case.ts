import type { KeyspaceCodec } from '@tikv-client/codec';
import { keyBytes, prefixOf, wireStep } from '../raw/case-list.js';
import type { Case, Expectation } from '../raw/case-list.js';
import type { CaseCluster } from '../case-cluster.js';
import { mismatch } from '../raw/compare.js';
import type { ClusterRelease } from '../release-features.js';
import { Driver } from '../../runner/driver.js';
import type { DriverCommand, Reply } from '../../runner/driver.js';
import type { Verdict } from '../../runner/peer-result.js';
import { replyProblem, toWire } from './command-json.js';
import type { Json } from './command-json.js';
import type { SingleCommands } from './single-commands.js';
import { Timestamps } from './timestamps.js';
import { keysOf, runnerOperations } from './txn-case-list.js';
import type { TxnCase, TxnStep } from './txn-case-list.js';

const eventuallyLimitMs = 15_000;

/** A driver that can be killed and restarted. */
export class Client {
  driver: Driver;
  private readonly command: DriverCommand;

  private constructor(command: DriverCommand, driver: Driver) {
    this.command = command;
    this.driver = driver;
  }

  static async start(command: DriverCommand): Promise<Client> {
    return new Client(command, await Driver.start(command));
  }

  async killAndRestart(): Promise<void> {
    this.driver.kill();
    this.driver = await Driver.start(this.command);
  }
}

export interface Arena {
  readonly cluster: CaseCluster;
  readonly release: ClusterRelease;
  /** Encodes transactional keys as they appear in this cluster's region boundaries. */
  readonly codec: KeyspaceCodec;
  readonly client: Client;
  /** A second client (client-go). Undefined if it is unavailable, in which case the cases that need it are skipped. */
  readonly other: Client | undefined;
  /**
   * Inspects single keys on a release whose `ScanLock` misses in-memory pessimistic locks. client-go 2.0.7 cannot do
   * that under API v2.
   */
  readonly lockProbe: SingleCommands | undefined;
}

/**
 * Runs one transaction case. The runner checks expectations, evaluates timestamps and injects faults. The drivers do
 * the rest.
 */
export async function runTxnCase(
  testCase: TxnCase,
  arena: Arena,
  defects: Readonly<Record<string, string>>,
): Promise<Verdict> {
  const { id, steps } = testCase;
  const defect = defects[id];
  if (defect !== undefined) return { id, outcome: 'skipped', reason: defect };
  const tooOld = arena.release.skipReason(testCase.needs ?? []);
  if (tooOld !== undefined) return { id, outcome: 'skipped', reason: tooOld };
  const missing = missingFeature(steps, arena.client.driver.greeting.ops);
  if (missing !== undefined) return { id, outcome: 'skipped', reason: `the client has no ${missing}` };
  if (arena.other === undefined && steps.some(needsOther))
    return { id, outcome: 'skipped', reason: 'needs client-go as a second client' };
  const run = new CaseRun(testCase, arena);
  for (const [index, step] of steps.entries()) {
    let problem: string | undefined;
    try {
      problem = await run.step(step);
    } catch (error) {
      problem = error instanceof Error ? error.message : String(error);
    }
    if (problem !== undefined)
      return {
        id,
        outcome: 'failed',
        detail: `step ${index + 1} (${step.op} ${step.command ?? ''}): ${problem}`,
      };
  }
  return { id, outcome: 'passed' };
}

class CaseRun {
  private readonly prefix: string;
  private readonly testCase: TxnCase;
  private readonly arena: Arena;
  private readonly timestamps = new Timestamps();
  private readonly pending = new Map<string, Promise<Reply>>();
  /** How many milliseconds each `later` step took, once it has its reply. */
  private readonly durations = new Map<string, number>();

  constructor(testCase: TxnCase, arena: Arena) {
    this.prefix = prefixOf(testCase as unknown as Case);
    this.testCase = testCase;
    this.arena = arena;
  }

  async step(step: TxnStep): Promise<string | undefined> {
    const { op, expect } = step;
    if (this.arena.release.skipReason(step.needs ?? []) !== undefined) return undefined;
    switch (op) {
      case 'split':
        for (const key of step.keys ?? []) await this.arena.cluster.split(this.border(keyBytes(key, this.prefix)));
        return undefined;
      case 'transferLeader':
        await this.arena.cluster.moveLeader(this.border(keyBytes(step.key ?? '', this.prefix)));
        return undefined;
      case 'sleep':
        await pause(step.ms ?? 0);
        return undefined;
      case 'kill':
        await this.side(step).killAndRestart();
        return undefined;
      case 'pending': {
        const { of = '', ms = 50 } = step;
        await pause(ms);
        // The pause can outlast the request's own timeout on a busy machine, so a later reply is left to `await`.
        return (this.durations.get(of) ?? Infinity) < ms ? `${of} had its reply within ${ms} ms` : undefined;
      }
      case 'await': {
        const reply = await this.pending.get(step.of ?? '');
        return reply === undefined ? `nothing is called ${step.of}` : this.judge(reply, expect);
      }
    }
    if (step.later !== undefined) {
      const name = step.later;
      const sentAt = performance.now();
      const reply = this.send(step);
      void reply.then(() => this.durations.set(name, performance.now() - sentAt));
      this.pending.set(name, reply);
      return undefined;
    }
    const limit = Date.now() + eventuallyLimitMs;
    for (;;) {
      const reply = await (op === 'locks' ? this.locks(step) : this.send(step));
      const problem = this.judge(reply, expect) ?? this.remember(reply, step);
      if (problem === undefined || step.eventually === undefined || Date.now() > limit) return problem;
      await pause(50);
    }
  }

  private side(step: TxnStep): Client {
    if (!needsOther(step)) return this.arena.client;
    if (this.arena.other === undefined) throw new Error('there is no other client');
    return this.arena.other;
  }

  private send(step: TxnStep): Promise<Reply> {
    const {
      by: _by,
      needs: _needs,
      names,
      bind: _bind,
      later: _later,
      eventually: _eventually,
      request,
      at,
      expect: _expect,
      ...rest
    } = step;
    const sent = wireStep(rest, this.prefix);
    if (names !== undefined) sent['count'] = names.length;
    if (request !== undefined) sent['request'] = toWire(request, this.prefix, this.timestamps);
    if (rest['context'] !== undefined) sent['context'] = toWire(rest['context'] as Json, this.prefix, this.timestamps);
    if (at !== undefined) sent['at'] = String(this.timestamps.evaluate(at) ?? at);
    if (step.op === 'locks') {
      sent['start'] = keyBytes({ prefixStart: true }, this.prefix).toString('hex');
      sent['end'] = keyBytes({ prefixEnd: true }, this.prefix).toString('hex');
    }
    return this.side(step).driver.send(sent);
  }

  /** Lists the locked keys. `lockProbe` adds those that the case names and that are locked only in memory. */
  private async locks(step: TxnStep): Promise<Reply> {
    const { lockProbe } = this.arena;
    const scanned = await this.send(step);
    if (!scanned.ok || lockProbe === undefined) return scanned;
    const locked = new Set(scanned['locks'] as readonly string[]);
    for (const key of keysOf(this.testCase, this.prefix)) {
      const reply = await lockProbe.send('MvccGetByKey', { key: key.toString('base64') }, {}, key);
      const { error, info } = reply as { error?: string; info?: { lock?: object | null } | null };
      if (error) throw new Error(`MvccGetByKey: ${error}`);
      if (info?.lock) locked.add(key.toString('hex'));
    }
    return { ...scanned, locks: [...locked].sort() };
  }

  private judge(reply: Reply, expect: Expectation = { ok: true }): string | undefined {
    // Some clients use the requested commit protocol but do not report it.
    const { mode: _unreported, ...others } = expect;
    const reportsMode = this.arena.client.driver.greeting.ops.includes('mode');
    const problem = mismatch(reply, reportsMode ? expect : others, this.prefix);
    if (problem !== undefined || expect.reply === undefined) return problem;
    return replyProblem(reply['reply'] as Json, expect.reply as Json, this.prefix, this.timestamps);
  }

  private remember(reply: Reply, { names = [], bind = {} }: TxnStep): string | undefined {
    const timestamps = (reply['timestamps'] ?? []) as readonly string[];
    for (const [index, name] of names.entries()) this.timestamps.set(name, BigInt(timestamps[index] ?? 0));
    for (const [name, path] of Object.entries(bind)) {
      let value: unknown = reply;
      for (const part of path.split('.')) value = (value as Record<string, unknown> | undefined)?.[part];
      if (typeof value !== 'string') return `no ${path} in the reply`;
      this.timestamps.set(name, BigInt(value));
    }
    return undefined;
  }

  private border(key: Uint8Array): Uint8Array {
    return this.arena.codec.encodeRegionKey(key);
  }
}

/**
 * Whether the second client performs a step. That client always lists locks and fetches named timestamps, so that cases
 * with those steps work with every client under test.
 */
function needsOther({ by, op, names }: TxnStep): boolean {
  return by === 'other' || op === 'locks' || (op === 'tso' && names !== undefined);
}

const flags = ['pessimistic', 'asyncCommit', 'onePc', 'isolation', 'keyOnly', 'noWait'];

/** Returns the first feature that a case needs and the client under test lacks. */
function missingFeature(steps: readonly TxnStep[], offered: readonly string[]): string | undefined {
  for (const step of steps) {
    if (needsOther(step) || runnerOperations.includes(step.op)) continue;
    if (!offered.includes(step.op)) return operationNames[step.op] ?? step.op;
    for (const flag of flags)
      if (flag in step && step[flag] !== false && !offered.includes(flag)) return operationNames[flag] ?? flag;
    if (step.op !== 'command' && 'at' in step && !offered.includes('at'))
      return 'transactions and snapshots at a given timestamp';
    if (step.value === '' && step.op !== 'command' && !offered.includes('emptyValue')) return 'empty values';
  }
  return undefined;
}

const operationNames: Readonly<Record<string, string>> = {
  command: 'single commands',
  locate: 'single commands',
  lock: 'pessimistic locks',
  pessimistic: 'pessimistic transactions',
  asyncCommit: 'async commit',
  onePc: 'one-phase commit',
  noWait: 'lock request that does not wait',
  keyOnly: 'scans without values',
  isolation: 'isolation levels',
  abandon: 'way to stop in the middle of a commit',
};

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
