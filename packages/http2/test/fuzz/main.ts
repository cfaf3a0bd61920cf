import { SeededRandom } from '@tikv-client/runtime';
import { spoiledConversation } from '../grpc-pair.js';

/** The limit on the peak memory of the whole process, including Node and its compiler. */
const maxMiB = 400;

/**
 * `main.ts [inputs] [seed]` corrupts that many inputs, half for clients and half for servers, and reports a failing
 * seed.
 */
const [wanted = '1000000', first = '1'] = process.argv.slice(2);
const inputs = { client: 0, server: 0 };
let seed = Number(first);
// Most inputs create an error, and stack traces are a tenth of the work. Rerun a single seed to get one.
if (Number(wanted) > 1000) Error.stackTraceLimit = 0;
for (; inputs.client + inputs.server < Number(wanted); seed += 1) {
  const to = seed % 2 === 0 ? 'client' : 'server';
  try {
    inputs[to] += spoiledConversation(new SeededRandom(seed), to);
  } catch (cause) {
    throw new Error(`seed ${seed}: run with 1 ${seed} to see it alone`, { cause });
  }
}
const peakMiB = Math.round(process.resourceUsage().maxRSS / 1024);
process.stdout.write(
  `${inputs.client} inputs to clients and ${inputs.server} to servers were spoiled, seeds ${first} to ${seed - 1}; ${peakMiB} MiB at most\n`,
);
if (peakMiB > maxMiB) throw new Error(`more than ${maxMiB} MiB`);
