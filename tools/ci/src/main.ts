// The runner of `.ci/run` and `.ci/before-release`: main.ts landing|release [PART…] [--waive PART=REASON]… [--list]
import { fileURLToPath } from 'node:url';
import { closingLine } from '../../vitest/closing-line.js';
import { runTier } from './command.js';
import { landing, release } from './tiers.js';

const [name, ...args] = process.argv.slice(2);
const tier =
  name === 'release' ? { parts: [...landing, ...release], isStrict: true } : { parts: landing, isStrict: false };
try {
  const totals = await runTier(tier, args, {
    root: fileURLToPath(new URL('../../..', import.meta.url)),
    // Elsewhere a missing program or library is a counted skip. Here it is a failure.
    env: {
      ...process.env,
      PROGRAMS_REQUIRED: '1',
      ROCKSDB_REQUIRED: '1',
      LANGUAGE_TOOLS_REQUIRED: '1',
      PEERS_REQUIRED: '1',
    },
    print: console.log,
  });
  if (totals !== undefined) closingLine(totals);
  if (totals !== undefined && totals.failed > 0) process.exitCode = 1;
} catch (error) {
  console.error(`ci: ${(error as Error).message}`);
  process.exitCode = 2;
}
