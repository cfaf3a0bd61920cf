import { basename } from 'node:path';
import { bytesOf, confineTo, confineTxnTo, textOf } from '@tikv-client/workloads';
import type {
  Invariant,
  KeyMode,
  OpenedClient,
  Pair,
  Workload,
  WorkloadEnvironment,
  WorkloadJob,
} from '@tikv-client/workloads';
import { persist, runWorkers, scrambledZipfian } from '@tikv-client/workloads/internal';
import { KeySample } from './key-sample.js';
import { readKeyValues } from './read-key-values.js';
import { RecordError } from './record-error.js';

/** The maximum number of the file's keys that are sampled for reads and compared with the file. */
const maxSampleKeys = 100_000;
/** The limits of one write. */
const maxBatchPairs = 512;
const maxBatchBytes = 2 ** 20;
const shown = 3;

/** A workload that loads a key-value file and checks that every read returns the file's value. */
export function fileWorkload(file: string, mode: KeyMode): Workload {
  return { mode, name: 'data', title: basename(file), open: (environment) => open(file, mode, environment) };
}

function open(file: string, mode: KeyMode, environment: WorkloadEnvironment): WorkloadJob {
  const { clock, settings, target, random, signal, say } = environment;
  const access = accessOf(mode, environment);
  const sample = new KeySample(maxSampleKeys);
  const wrong: string[] = [];
  let [records, reads] = [0, 0];
  const compare = (keys: readonly string[], pairs: readonly Pair[]): void => {
    const found = new Map(pairs.map(({ key, value }) => [textOf(key), value]));
    reads += keys.length;
    wrong.push(...keys.flatMap((key) => sample.contradicts(key, found.get(key)) ?? []));
  };
  return {
    interceptors: [],
    atomic: false,
    borders: [],
    get keys() {
      return sample.keys().slice(0, 100).map(bytesOf);
    },
    async load(client) {
      const begin = clock.monotonic();
      for await (const { pairs, readBytes } of readKeyValues(file)) {
        for (const part of parts(pairs, Math.min(maxBatchPairs, target.mostKeys ?? maxBatchPairs))) {
          signal.throwIfAborted();
          await persist(() => access(client).write(part));
        }
        for (const { key, value } of pairs) sample.add(key, value);
        records += pairs.length;
        const rate = Math.round((records / Math.max(1, clock.monotonic() - begin)) * 1000);
        say?.(`${records} records loaded, ${(readBytes / 2 ** 20).toFixed(1)} MiB, ${rate} records/s`);
      }
      if (records === 0) throw new RecordError(file, { line: 1, column: 1 }, 'the file has no records');
    },
    async run(client, limits, statistics) {
      const [keys, chooser, choices] = [sample.keys(), scrambledZipfian(), random.fork('reads')];
      const randomKey = (): string => keys[chooser.next(choices, keys.length)]!;
      const workers = Array.from({ length: settings.concurrency });
      await runWorkers(workers, { ...limits, signal }, { clock, statistics }, () => {
        // One read in ten is a batch.
        const wanted = choices.below(10) === 0 ? [...new Set(Array.from({ length: 10 }, randomKey))] : [randomKey()];
        const work = async (): Promise<void> => compare(wanted, await access(client).read(wanted.map(bytesOf)));
        return { kind: wanted.length === 1 ? 'get' : 'batchGet', work };
      });
    },
    async verify(client) {
      const during = invariant(
        { name: 'every read returns what the file says', title: 'every read returns the value in the file' },
        `${reads} reads`,
        wrong.splice(0),
      );
      const keys = sample.keys();
      for (let from = 0; from < keys.length; from += maxBatchPairs) {
        const some = keys.slice(from, from + maxBatchPairs);
        compare(some, await access(client).read(some.map(bytesOf)));
      }
      const which = sample.isWhole ? `all ${keys.length} keys` : `a sample of ${keys.length} keys`;
      return [
        during,
        invariant(
          { name: 'every record is there', title: 'every record is stored' },
          `${which} of ${records} records`,
          wrong,
        ),
      ];
    },
  };
}

interface Access {
  write(pairs: readonly Pair[]): Promise<void>;
  read(keys: readonly Uint8Array[]): Promise<readonly Pair[]>;
}

function accessOf(mode: KeyMode, { prefix }: WorkloadEnvironment): (client: OpenedClient) => Access {
  if (mode === 'raw')
    return ({ raw }) => {
      const mine = confineTo(raw, prefix);
      return { write: (pairs) => mine.batchPut(pairs), read: (keys) => mine.batchGet(keys) };
    };
  return ({ txn }) => {
    const mine = confineTxnTo(txn, prefix);
    return {
      write: (pairs) =>
        mine.runTransaction('optimistic', async (transaction) => {
          for (const { key, value } of pairs) transaction.put(key, value);
        }),
      read: async (keys) => (await mine.snapshot()).batchGet(keys),
    };
  };
}

/**
 * Splits pairs into batches of at most `limit` pairs and about 1 MiB. A repeated key is written once, with its last
 * value.
 */
function* parts(pairs: readonly Pair[], limit: number): Iterable<Pair[]> {
  let part = new Map<string, Pair>();
  let bytes = 0;
  for (const pair of pairs) {
    part.set(textOf(pair.key), pair);
    bytes += pair.key.length + pair.value.length;
    if (part.size < limit && bytes < maxBatchBytes) continue;
    yield [...part.values()];
    part = new Map();
    bytes = 0;
  }
  if (part.size > 0) yield [...part.values()];
}

function invariant(names: Pick<Invariant, 'name' | 'title'>, detail: string, findings: readonly string[]): Invariant {
  return { ...names, result: findings.length === 0 ? 'held' : 'violated', detail, findings: findings.slice(0, shown) };
}
