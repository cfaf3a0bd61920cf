import type { LinkPolicy } from '@tikv-client/transport';
import type { LinkFaults } from './link-faults.js';

/** Adapts `links` to a `MemoryNetwork`: `new MemoryNetwork({ clock, link: linkPolicy(links) })`. */
export function linkPolicy(links: LinkFaults): LinkPolicy {
  return (from, to) => {
    const decision = links.decide(from, to);
    switch (decision.kind) {
      case 'deliver':
        return decision.bytesPerSecond === undefined
          ? { delayMs: decision.delayMs }
          : { delayMs: decision.delayMs, bytesPerSecond: decision.bytesPerSecond };
      case 'stall':
        return 'stall';
      case 'break':
        return 'drop-connection';
    }
  };
}
