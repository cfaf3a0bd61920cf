// Measures our packages and third-party equivalents in one run: `npm run bench -- --help`.
import { loadavg } from 'node:os';
import { alternate } from './against/alternate.js';
import { buildCommit } from './against/build-commit.js';
import { parseCommandLine, usage } from './command-line.js';
import type { CommandLine } from './command-line.js';
import { pinning } from './measure/processes.js';
import { say } from './measure/tables.js';

const parsed = await commandLine();
if (parsed === undefined) process.stdout.write(await usage());
else if (parsed.against === undefined) await run(parsed);
else await runAgainst(parsed.against, parsed);

async function run({ runs }: CommandLine): Promise<void> {
  say(`Node ${process.version}, ${pinning()}; load average ${load()}`);
  for (const { name, code, settings } of runs) {
    say(`\n${name}: ${settings.rounds} rounds of ${settings.seconds} s in rotation, medians`);
    await code.run(settings);
  }
  say(
    `load average at the end ${load()}: anything above 2 comes from other programs, which mainly affect ops/s, p50 and p99`,
  );
}

async function runAgainst(commit: string, { runs }: CommandLine): Promise<void> {
  const other = { label: commit, tree: buildCommit(commit) };
  say(`Node ${process.version}, ${pinning()}; load average ${load()}`);
  for (const bench of runs) {
    if (bench.code.runPaired === undefined) alternate(other, bench);
    else await bench.code.runPaired(bench.settings, other);
  }
}

async function commandLine(): Promise<CommandLine | undefined> {
  try {
    return await parseCommandLine(process.argv.slice(2));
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
