import { formatAddress } from '@tikv-client/transport';
import type { ResolvedClusterOptions } from './cluster-options.js';

/** A store's listen addresses. `generation` counts how often the store has moved, from 0. */
export function storeAddresses(
  options: ResolvedClusterOptions,
  id: bigint,
  generation: number,
): { rpc: string; status: string } {
  const anyPort = formatAddress(options.host, 0);
  if (options.addressing === 'port') return { rpc: anyPort, status: anyPort };
  const name = generation === 0 ? `store-${id}` : `store-${id}-moved-${generation}`;
  return { rpc: `${name}:20160`, status: `${name}:20180` };
}

/** The listen addresses of the PD members. */
export function pdAddresses(options: ResolvedClusterOptions): string[] {
  return Array.from({ length: options.pds }, (_, i) => {
    if (i === 0 && options.pdAddress !== undefined) return options.pdAddress;
    return options.addressing === 'port' ? formatAddress(options.host, 0) : `pd-${i}:2379`;
  });
}
