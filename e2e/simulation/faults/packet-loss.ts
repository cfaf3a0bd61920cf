import type { SimulatedFault } from './simulated-fault.js';

/** Packets are lost on all links. Streams stall until the retransmission, or connections break. */
export const packetLoss: SimulatedFault<{ readonly rate: number; readonly effect: 'stall' | 'break' }> = {
  name: 'packet-loss',
  draw: (random) => ({ rate: 0.01 + random.next() * 0.1, effect: random.below(2) === 0 ? 'stall' : 'break' }),
  perform: async ({ links }, { rate, effect }) => {
    links.setDefault({ dropRate: rate, onDrop: effect });
    return () => links.setDefault({ dropRate: 0 });
  },
  describe: ({ rate, effect }) => `${(rate * 100).toFixed(1)} % of packets get lost, connections ${effect}`,
};
