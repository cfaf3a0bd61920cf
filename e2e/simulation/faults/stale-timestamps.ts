import type { SimulatedFault } from './simulated-fault.js';

/**
 * The minimum rewind. Every client has already received a timestamp newer than the rewound ones, so it can detect the
 * fallback.
 */
const minMs = 10_000;

/** PD gives clients timestamps from the past, as if its clock were broken. */
export const staleTimestamps: SimulatedFault<{ readonly ms: number }> = {
  name: 'stale-timestamps',
  // Keep it short, because no transaction can commit meanwhile.
  share: 0.2,
  draw: (random) => ({ ms: minMs + 1 + random.below(5000) }),
  perform: async ({ rewind }, { ms }) => {
    if (rewind === undefined) throw new Error('the timestamps of this scenario are always right');
    rewind.rewindMs = ms;
    return () => void (rewind.rewindMs = 0);
  },
  describe: ({ ms }) => `clients get timestamps that are ${ms} ms old`,
};
