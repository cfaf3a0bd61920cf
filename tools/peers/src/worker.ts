// A worker process of `npm run peers`: runs the named jobs in order and sends each result to the parent process.
import { jobs } from './jobs.js';
import type { Job } from './jobs.js';
import { notRun } from './runner/peer-result.js';
import type { PeerResult } from './runner/peer-result.js';
import { PeerUnavailable } from './runner/toolchains.js';

const [length, ...names] = process.argv.slice(2);
const required = process.env['PEERS_REQUIRED'] === '1';

for (const job of jobs.filter(({ name }) => names.includes(name))) {
  const begin = performance.now();
  const result = await attempt(job);
  const message = { ...result, name: job.name, about: job.about, seconds: (performance.now() - begin) / 1000 };
  await new Promise((resolve) => process.send?.(message, undefined, undefined, resolve));
}
process.stdout.write('', () => process.exit(0));

async function attempt(job: Job): Promise<PeerResult> {
  try {
    return await job.run(length === 'long' ? 'long' : 'short');
  } catch (error) {
    const detail = error instanceof Error ? error.message : String(error);
    const result = notRun(job, detail);
    if (error instanceof PeerUnavailable && !required)
      return { ...result, failed: [], skipped: new Map([[detail, 1]]) };
    return result;
  }
}
