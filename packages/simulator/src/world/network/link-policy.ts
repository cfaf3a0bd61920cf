import type { LinkPolicy } from '@tikv-client/transport';
import type { LinkFaults } from './link-faults.js';

/** Adapts `links` to a `MemoryNetwork`: `new MemoryNetwork({ clock, link: linkPolicy(links) })`. */
export function linkPolicy(links: LinkFaults): LinkPolicy {
  return (from, to) => {
    const fate = links.decide(from, to);
    switch (fate.kind) {
      case 'deliver':
        return fate.bytesPerSecond === undefined
          ? { delayMs: fate.delayMs }
          : { delayMs: fate.delayMs, bytesPerSecond: fate.bytesPerSecond };
      case 'stall':
        return 'stall';
      case 'break':
        return 'drop-connection';
    }
  };
}
