import type { mvccpb } from '@tikv-client/etcd-proto';
import { randomFillSync } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { KubernetesFigures, KubernetesPlan } from '../../measure/kubernetes-plan.js';
import { cpuMicrosOf, residentBytesOf } from '../../measure/proc.js';
import { startStallMeter } from '../../measure/stalls.js';
import type { EtcdCalls } from './etcd-calls.js';

const deliveryTimeoutMs = 60_000;

interface PendingWrite {
  readonly dueAt: number;
  missing: number;
  readonly onDelivered: () => void;
}

/** Times writes and their events, and measures what the servers use meanwhile. */
export class Recorder {
  readonly #calls: EtcdCalls;
  readonly #pending = new Map<number, PendingWrite>();
  #nextId = 0;
  #writeMs: number[] = [];
  #eventMs: number[] = [];

  constructor(calls: EtcdCalls) {
    this.#calls = calls;
  }

  /**
   * Writes a random value with `send`, and resolves when `watchers` events with that value have arrived. A failure is
   * counted and does not reject. Latency counts from `dueAt`, so a write that starts late is not reported as fast.
   */
  async write(
    { bytes, watchers, dueAt = performance.now() }: { bytes: number; watchers: number; dueAt?: number | undefined },
    send: (value: Buffer) => Promise<unknown>,
  ): Promise<void> {
    const id = this.#nextId++;
    const value = randomFillSync(Buffer.allocUnsafe(bytes));
    value.writeUInt32LE(id);
    let timer: NodeJS.Timeout | undefined;
    const delivered = new Promise<void>((resolve, reject) => {
      this.#pending.set(id, { dueAt, missing: watchers, onDelivered: resolve });
      timer = setTimeout(() => reject(new Error('the events of a write did not all arrive')), deliveryTimeoutMs);
    });
    const acknowledged = send(value).then(() => this.#writeMs.push(performance.now() - dueAt));
    await Promise.all([acknowledged, delivered]).catch(this.#calls.fail);
    clearTimeout(timer);
    this.#pending.delete(id);
  }

  readonly onEvent = ({ kv }: mvccpb.Event): void => {
    const { value } = kv!;
    const write = this.#pending.get(value[0]! | (value[1]! << 8) | (value[2]! << 16) | (value[3]! << 24));
    if (write === undefined) return;
    this.#eventMs.push(performance.now() - write.dueAt);
    if (--write.missing === 0) write.onDelivered();
  };

  /** Measures `work`. Earlier writes are the warm-up: only their failures count. */
  async measure(
    { pids, tikvPid, stallFile }: KubernetesPlan,
    work: () => Promise<unknown>,
  ): Promise<KubernetesFigures> {
    const cpuMs = (of: readonly number[]): number => of.reduce((sum, pid) => sum + cpuMicrosOf(pid) / 1000, 0);
    const tikv = tikvPid === undefined ? [] : [tikvPid];
    const term = await this.#calls.term();
    const longestStall = stallFile === undefined ? undefined : startStallMeter(stallFile);
    const [cpuBefore, tikvBefore] = [cpuMs(pids), cpuMs(tikv)];
    [this.#writeMs, this.#eventMs] = [[], []];
    await work();
    const used = { cpuMs: cpuMs(pids) - cpuBefore, tikvCpuMs: tikvPid && cpuMs(tikv) - tikvBefore };
    const residentBytes = pids.reduce((sum, pid) => sum + residentBytesOf(pid), 0);
    // Wait for late reports. An event-loop stall is recorded only after it ends, and an election that it caused also
    // shows up later.
    await sleep(200);
    return {
      ...used,
      residentBytes,
      stallMs: longestStall?.(),
      elections: (await this.#calls.term()) - term,
      writeMs: percentiles(this.#writeMs),
      eventMs: percentiles(this.#eventMs),
      events: this.#eventMs.length,
      failures: this.#calls.failures,
    };
  }
}

function percentiles(samples: readonly number[]): [p50: number, p99: number] {
  const sorted = Float64Array.from(samples).sort();
  const at = (fraction: number): number => sorted[Math.floor(fraction * sorted.length)] ?? 0;
  return [at(0.5), at(0.99)];
}
