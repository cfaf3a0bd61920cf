import type { ProxyMode, ConnectionFaults } from '@tikv-client/simulator';
import type { TargetFault, TargetFaults } from '@tikv-client/workloads';
import { networkFaultNames } from '@tikv-client/workloads/internal';

/** Connections as faults find them: what lasts longer than another fault comes back after it. */
interface Way extends Pick<ConnectionFaults, 'reset' | 'loseResponses'> {
  /** Returns what ends it. */
  during(mode: ProxyMode): () => Promise<void>;
}

interface Trouble {
  readonly text: string;
  /** Returns what takes it back; nothing where it is over at once. */
  readonly begin: (way: Way, commit: string | undefined) => void | (() => void | Promise<void>);
  readonly lasts: boolean;
}

const during = (text: string, mode: ProxyMode): Trouble => ({ text, lasts: true, begin: (way) => way.during(mode) });

const catalogue: Readonly<Record<string, Trouble>> = {
  'reset-connections': { text: 'every connection breaks', lasts: false, begin: (way) => void way.reset() },
  // The case that clients get wrong: it is done, and whoever asked does not know.
  'lost-answers': {
    text: 'servers do what they are asked, and their answers are lost',
    lasts: true,
    begin: (way, commit) => way.loseResponses(commit),
  },
  'stalled-network': during('nothing gets through', { kind: 'stall', direction: 'both' }),
  'slow-network': during('every packet takes 50 to 100 ms longer', { kind: 'pass', latencyMs: 50, jitterMs: 50 }),
  'narrow-network': during('50 kB a second get through', { kind: 'pass', bytesPerSecond: 50_000 }),
  'sliced-network': during('everything arrives in pieces of 100 bytes', { kind: 'pass', pieceBytes: 100 }),
};

/** `commit`: what a request has in it whose answer `lost-answers` takes; without it, it is the next one of each connection. */
export function networkFaults(connections: ConnectionFaults, commit?: string): TargetFaults {
  const active = new Set<ProxyMode>();
  const settle = (): Promise<void> => connections.setMode([...active].at(-1) ?? { kind: 'pass' });
  const way: Way = {
    reset: () => connections.reset(),
    loseResponses: (to) => connections.loseResponses(to),
    during(mode) {
      active.add(mode);
      void settle();
      return () => {
        active.delete(mode);
        return settle();
      };
    },
  };
  return {
    names: networkFaultNames,
    draw(name): TargetFault {
      const { text, lasts, begin } = catalogue[name]!;
      return { name, text, lasts, perform: async () => begin(way, commit) ?? (() => undefined) };
    },
  };
}
