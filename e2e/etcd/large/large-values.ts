import { SeededRandom, systemClock } from '@tikv-client/runtime';
import { MemberProcesses } from '../kill/member-processes.js';
import { EtcdCalls, inParallel } from './etcd-calls.js';
import type { Outcome } from './outcome.js';

const valueBytes = 64 * 1024;
const heapMiB = 256;
/** A member's allowance outside its heap, for caches, buffers and the log's tail. Every run writes more than this. */
const besideMiB = 384;
const reads = 2_000;

/** One member serves more than its memory holds, is killed, and serves it again. */
export async function largeValues([node, ...program]: readonly string[], mebibytes: number): Promise<Outcome> {
  const count = (mebibytes * 1024 * 1024) / valueBytes;
  const random = new SeededRandom(1);
  const noise = Uint8Array.from({ length: 2 * valueBytes }, () => random.below(256));
  // No two values are equal, and none can be compressed.
  const valueOf = (at: number): Uint8Array =>
    Buffer.concat([Buffer.from(`${at} `), noise.subarray(at % valueBytes, (at % valueBytes) + valueBytes - 10)]);
  const command = [node!, `--max-old-space-size=${heapMiB}`, ...program];
  const members = await MemberProcesses.start(command, 1, { engine: 'rocksdb', 'quota-backend-bytes': '-1' });
  const notes: string[] = [];
  try {
    const check = async (): Promise<void> => {
      const calls = new EtcdCalls(members.endpoints[0]!);
      await inParallel(reads, 16, async () => {
        const at = random.below(count);
        const found = await calls.get(`value/${at}`);
        if (found === undefined || Buffer.compare(found, valueOf(at)) !== 0)
          throw new Error(`value ${at} is not as written`);
      });
      calls.close();
    };
    const maxMiB: number[] = [];
    const report = (what: string, begun: number): void => {
      const { now, most } = members.memory(0);
      maxMiB.push(most / 2 ** 20);
      const seconds = (systemClock.monotonic() - begun) / 1_000;
      notes.push(`${what}: ${seconds.toFixed(1)} s; RSS ${mebi(now)} MiB, at most ${mebi(most)} MiB`);
    };
    let begun = systemClock.monotonic();
    const calls = new EtcdCalls(members.endpoints[0]!);
    await inParallel(count, 32, (at) => calls.put(`value/${at}`, valueOf(at)));
    calls.close();
    report(`${mebibytes} MiB of values written`, begun);
    begun = systemClock.monotonic();
    await check();
    report(`${reads} of them read`, begun);
    await members.kill(0);
    begun = systemClock.monotonic();
    await members.startAgain(0);
    report('ready after kill -9', begun);
    await check();
    const limit = heapMiB + besideMiB;
    const isBounded = Math.max(...maxMiB) < limit;
    return { notes, failure: isBounded ? undefined : `more than ${limit} MiB of memory were taken` };
  } finally {
    await members.stop();
  }
}

function mebi(bytes: number): string {
  return (bytes / 2 ** 20).toFixed(0);
}
