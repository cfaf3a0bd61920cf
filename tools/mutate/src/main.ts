// `npm run mutate`: puts small bugs into the packages, one at a time, and reports those that no test catches.
import { execFile } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { mutate } from './mutate.js';
import { parseOptions, usage } from './options.js';
import { formatReport } from './report.js';

const stop = new AbortController();
for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.on(name, () => {
    process.exitCode = 130;
    stop.abort();
  });
}
// A closed pipe must not end the process before it has cleaned up.
process.stderr.on('error', () => stop.abort());

try {
  const options = parseOptions(process.argv.slice(2), randomInt(1_000_000));
  setTimeout(() => stop.abort(), options.minutes * 60_000).unref();
  const findings = await mutate(options, {
    root: fileURLToPath(new URL('../../..', import.meta.url)),
    build: (cwd) => promisify(execFile)(process.execPath, ['tools/build/bundle.mjs'], { cwd }),
    progress: (line) => process.stderr.write(`${Math.round(performance.now() / 1000)} s: ${line}\n`),
    signal: stop.signal,
  });
  process.stdout.write(`\n${formatReport(findings)}`);
} catch (error) {
  // Ctrl-C also ends the build, which then rejects.
  if (process.exitCode === undefined) {
    process.stderr.write(`${error instanceof Error ? error.message.trim() : String(error)}\n${usage}\n`);
    process.exitCode = 2;
  }
}
