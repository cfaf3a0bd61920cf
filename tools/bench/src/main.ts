// Measures ours and peers side by side in one run: `npm run bench -- --help`.
import { loadavg } from 'node:os';
import { benches } from './benches/registry.js';
import { parseCommandLine, usage } from './command-line.js';
import type { CommandLine } from './command-line.js';
import { pinning } from './measure/processes.js';
import { say } from './measure/tables.js';

const asked = commandLine();
if (asked === undefined) process.stdout.write(usage);
else await run(asked);

async function run({ names, inFlights, ...settings }: CommandLine): Promise<void> {
  say(
    `Node ${process.version}, ${pinning()}, ${settings.rounds} rounds of ${settings.seconds} s in rotation, medians; load average ${load()}`,
  );
  for (const name of names) {
    const bench = benches[name];
    await bench?.run({ ...settings, inFlights: inFlights ?? bench.inFlights ?? [1, 64, 256] });
  }
  say(
    `load average at the end ${load()}: anything above 2 comes from other programs, which mainly affect ops/s, p50 and p99`,
  );
}

function commandLine(): CommandLine | undefined {
  try {
    return parseCommandLine(process.argv.slice(2));
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\n`);
    process.exit(2);
  }
}

function load(): string {
  return loadavg()
    .map((value) => value.toFixed(1))
    .join(' ');
}
