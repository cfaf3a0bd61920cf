import { HistoryRecorder, keyOf, valueOf } from '@tikv-client/checkers';
import { recordRawAttempts } from '../target/attempts/record-raw-attempts.js';
import { confineTo } from '../target/confined-target.js';
import type { RawTarget } from '../target/raw-target.js';
import type { OpenedClient } from '../target/target.js';
import { bytesOf } from '../target/text.js';
import { InvariantViolation } from '../workload/invariant-violation.js';
import { runWorkers } from '../workload/run-workers.js';
import type { Workload, WorkloadEnvironment, WorkloadJob } from '../workload/workload.js';
import { checkRawHistory } from '../plans/check-raw-history.js';
import { randomRawCall } from '../plans/raw-call.js';
import { RawSession } from './raw-session.js';

/** Few enough keys to cause contention, but enough to keep each key's history short for the linearizability check. */
const keyCount = 64;
const maxClients = 32;

/** The raw `registers` workload: every kind of raw call on a few hot keys. */
export const rawRegisters: Workload = { mode: 'raw', name: 'registers', title: 'every call, hot keys', open };

function open({ clock, settings, prefix, random, signal }: WorkloadEnvironment): WorkloadJob {
  const { concurrency, maxHistory, seed } = settings;
  const recorder = new HistoryRecorder({ time: () => clock.monotonic(), maxAttempts: maxHistory, seed });
  const keys = Array.from({ length: keyCount }, (_, at) => `r${String(at).padStart(3, '0')}`);
  const mine = ({ raw }: OpenedClient): RawTarget => confineTo(raw, prefix);
  const broken: string[] = [];
  return {
    interceptors: [recordRawAttempts(recorder)],
    atomic: true,
    borders: ['', 'r016', 'r032', 'r048'].map(bytesOf),
    keys: keys.map(bytesOf),
    load: async () => undefined,
    async run(client, limits, statistics) {
      const choices = random.fork('calls');
      const historyPrefix = keyOf(Buffer.concat([client.rawWirePrefix, prefix]));
      const sessions = Array.from(
        { length: Math.min(concurrency, maxClients) },
        (_, at) => new RawSession({ name: `c${at}`, keys, recorder, records: 'attempts', prefix: historyPrefix }),
      );
      let written = 0;
      await runWorkers(sessions, { ...limits, signal }, { clock, statistics }, (session) => {
        const call = randomRawCall(choices, keys, () => `v${written++}`);
        return {
          kind: call.kind,
          async work() {
            try {
              await session.perform(mine(client), call);
            } catch (error) {
              if (error instanceof InvariantViolation) broken.push(error.message);
              throw error;
            }
          },
        };
      });
    },
    async verify(client) {
      const final = new Map<string, string>();
      const historyPrefix = Buffer.concat([client.rawWirePrefix, prefix]);
      for (const { key, value } of await mine(client).batchGet(keys.map(bytesOf)))
        final.set(keyOf(Buffer.concat([historyPrefix, key])), valueOf(value));
      return [
        ...checkRawHistory(recorder, (key) => final.get(key) ?? null),
        {
          name: 'scans are in order, inside their range and limit',
          title: 'scans are ordered and respect their range and limit',
          result: broken.length === 0 ? 'held' : 'violated',
          detail: `${recorder.coverage().attempts} attempts`,
          findings: broken.slice(0, 3),
        },
      ];
    },
  };
}
