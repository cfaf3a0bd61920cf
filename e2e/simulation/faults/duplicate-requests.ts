import type { Duplication } from './duplicating-listener.js';
import type { SimulatedFault } from './simulated-fault.js';

/** Requests are executed twice, immediately or up to 400 ms later. */
export const duplicateRequests: SimulatedFault<Duplication> = {
  name: 'duplicate-requests',
  draw: (random) => ({
    rate: 0.05 + random.next() * 0.4,
    maxDelayMs: random.below(3) === 0 ? 0 : 1 + random.below(400),
  }),
  perform: async ({ listener }, duplication) => {
    listener.duplication = duplication;
    return () => (listener.duplication = undefined);
  },
  describe: ({ rate, maxDelayMs }) => `${(rate * 100).toFixed(0)} % of requests come again within ${maxDelayMs} ms`,
};
