import type { Watch } from '@tikv-client/etcd-client';
import { createTcpProxy } from '@tikv-client/simulator';
import { inParallel, nameOf, putAll, valueBytes } from './probe.js';
import type { Probe } from './probe.js';

const value = new Uint8Array(valueBytes);

/** Returns the rows of a cost that is measured at two sizes. `titleOf` gets the formatted size. */
function rowsOf(sizes: readonly number[], digits: number, titleOf: (size: string) => string): Probe['rows'] {
  return sizes.map((size) => ({ title: titleOf(size.toLocaleString('en-US')), digits }));
}

const idleSizes = [2_000, 20_000];
const churnRounds = 500;

const prefixWatches: Probe = {
  operation: 'growth-prefix-watches',
  rows: rowsOf(idleSizes, 2, (size) => `Server CPU to watch, put and cancel beside ${size} prefix watches, ms`),
  async run(member) {
    const client = member.connect();
    const churn = (): Promise<void> =>
      inParallel(churnRounds, 1, async (round) => {
        const watch = await client.watch({ prefix: `job/${round}/` });
        await client.put(`job/${round}/state`, value);
        watch.close();
      });
    await churn();
    const figures: number[] = [];
    let open = 0;
    for (const size of idleSizes) {
      await inParallel(size - open, 256, (index) => client.watch({ prefix: `${nameOf(open + index)}/` }));
      open = size;
      figures.push((await member.cpuMsOf(churn)) / churnRounds);
    }
    return figures;
  },
};

const resumeSizes = [10_000, 100_000];

/** Every tenth watch misses an event while the client is disconnected. */
const resume: Probe = {
  operation: 'growth-resume',
  rows: [
    ...rowsOf(resumeSizes, 2, (size) => `Server CPU to resume ${size} watches, s`),
    ...rowsOf(resumeSizes, 2, (size) => `Client CPU to resume ${size} watches, s`),
  ],
  async run(member) {
    const link = await createTcpProxy({ target: member.endpoint });
    try {
      const [watching, writing] = [member.connect(link.address), member.connect()];
      const watches: Watch[] = [];
      const [server, client]: [number[], number[]] = [[], []];
      for (const size of resumeSizes) {
        const open = watches.length;
        await inParallel(size - open, 256, async (index) => {
          watches[open + index] = await watching.watch({ prefix: `${nameOf(open + index)}/` });
        });
        const missing = Array.from({ length: size / 10 }, (_, index) => 10 * index + 9);
        const before = process.cpuUsage();
        await link.setMode({ kind: 'silence' });
        link.reset();
        await putAll(
          writing,
          missing.map((index) => `${nameOf(index)}/key`),
        );
        const serverMs = await member.cpuMsOf(async () => {
          await link.setMode({ kind: 'pass' });
          await Promise.all(missing.map((index) => watches[index]!.next()));
        });
        server.push(serverMs / 1000);
        client.push(cpuSecondsSince(before));
      }
      return [...server, ...client];
    } finally {
      await link.close();
    }
  },
};

const scanSizes = [30_000, 300_000];

const scan: Probe = {
  operation: 'growth-scan',
  rows: [
    ...rowsOf(scanSizes, 2, (size) => `Server CPU for a descending scan of ${size} keys, s`),
    ...rowsOf(scanSizes, 2, (size) => `Server CPU for an ascending scan of ${size} keys, s`),
  ],
  async run(member, settle) {
    const client = member.connect();
    const [down, up]: [number[], number[]] = [[], []];
    let stored = 0;
    for (const size of scanSizes) {
      await putAll(
        client,
        Array.from({ length: size - stored }, (_, index) => nameOf(stored + index)),
      );
      stored = size;
      await settle();
      for (const descending of [true, false]) {
        const serverMs = await member.cpuMsOf(async () => {
          let count = 0;
          for await (const _pair of client.scan({ prefix: 'bench/' }, { descending })) count += 1;
          if (count !== size) throw new Error(`the scan returned ${count} of ${size} keys`);
        });
        (descending ? down : up).push(serverMs / 1000);
      }
    }
    return [...down, ...up];
  },
};

function cpuSecondsSince(before: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

/** Costs that must not grow faster than the work, each measured at two sizes a factor of ten apart. */
export const growthProbes: readonly Probe[] = [prefixWatches, resume, scan];
