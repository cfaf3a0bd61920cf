import type { Latency } from '@tikv-client/simulator';
import type { SimulatedFault } from './simulated-fault.js';

/** The packet latency without faults. */
export const calmLatency: Latency = { kind: 'lognormal', medianMs: 1, sigma: 0.5 };

/** All packets are delayed, some by a long time. */
export const packetDelay: SimulatedFault<{ readonly medianMs: number }> = {
  name: 'packet-delay',
  draw: (random) => ({ medianMs: 2 + random.below(40) }),
  perform: async ({ links }, { medianMs }) => {
    links.setDefault({ latency: { kind: 'lognormal', medianMs, sigma: 1 } });
    return () => links.setDefault({ latency: calmLatency });
  },
  describe: ({ medianMs }) => `packets take ${medianMs} ms`,
};
