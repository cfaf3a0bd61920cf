import type { ProxyMode, ConnectionFaults } from '@tikv-client/simulator';
import type { TargetFault, TargetFaults } from '@tikv-client/workloads';
import { networkFaultNames } from '@tikv-client/workloads/internal';

/**
 * The proxied network. If two faults that set a proxy mode overlap, the later mode applies until it is healed, and then
 * the earlier mode resumes.
 */
interface Network extends Pick<ConnectionFaults, 'reset' | 'loseResponses'> {
  /** Returns a function that heals the fault. */
  during(mode: ProxyMode): () => Promise<void>;
}

interface NetworkFault {
  readonly text: string;
  /** Returns a function that heals the fault, or nothing for an instantaneous fault. */
  readonly begin: (network: Network, commit: string | undefined) => void | (() => void | Promise<void>);
  readonly lasts: boolean;
}

const during = (text: string, mode: ProxyMode): NetworkFault => ({
  text,
  lasts: true,
  begin: (network) => network.during(mode),
});

const catalogue: Readonly<Record<string, NetworkFault>> = {
  'reset-connections': { text: 'all connections are reset', lasts: false, begin: (network) => void network.reset() },
  // The write is applied, but the client cannot know that. Clients often mishandle this case.
  'lost-answers': {
    text: 'requests are applied but their responses are lost',
    lasts: true,
    begin: (network, commit) => network.loseResponses(commit),
  },
  'stalled-network': during('the network stalls', { kind: 'stall', direction: 'both' }),
  'slow-network': during('packets are delayed by 50 to 100 ms', { kind: 'pass', latencyMs: 50, jitterMs: 50 }),
  'narrow-network': during('bandwidth is limited to 50 kB/s', { kind: 'pass', bytesPerSecond: 50_000 }),
  'sliced-network': during('data arrives in 100-byte fragments', { kind: 'pass', pieceBytes: 100 }),
};

/**
 * Returns the faults that a proxy can inject. `lost-answers` drops the response to a request that contains the value of
 * the `commit` parameter, such as `COMMIT`. If `commit` is undefined, it drops the next response on each connection.
 */
export function networkFaults(connections: ConnectionFaults, commit?: string): TargetFaults {
  const active = new Set<ProxyMode>();
  const applyMode = (): Promise<void> => connections.setMode([...active].at(-1) ?? { kind: 'pass' });
  const network: Network = {
    reset: () => connections.reset(),
    loseResponses: (to) => connections.loseResponses(to),
    during(mode) {
      active.add(mode);
      void applyMode();
      return () => {
        active.delete(mode);
        return applyMode();
      };
    },
  };
  return {
    names: networkFaultNames,
    draw(name): TargetFault {
      const { text, lasts, begin } = catalogue[name]!;
      return { name, text, lasts, perform: async () => begin(network, commit) ?? (() => undefined) };
    },
  };
}
