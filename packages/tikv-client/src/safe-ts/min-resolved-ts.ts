/** The minimum resolved timestamps that PD reports, for the cluster and by store. */
export interface MinResolvedTs {
  readonly minimum: bigint;
  readonly stores: ReadonlyMap<bigint, bigint>;
}

/** Parses a response of `/pd/api/v1/min-resolved-ts`. `JSON.parse` would round its 64-bit numbers. */
export function parseMinResolvedTs(body: string): MinResolvedTs {
  const minimum = /"min_resolved_ts"\s*:\s*(\d+)/.exec(body)?.[1];
  if (minimum === undefined) throw new Error('PD reported no resolved timestamp');
  const stores = new Map<bigint, bigint>();
  const listed = /"stores_min_resolved_ts"\s*:\s*\{([^}]*)\}/.exec(body)?.[1] ?? '';
  for (const [, id = '', ts = ''] of listed.matchAll(/"(\d+)"\s*:\s*(\d+)/g)) stores.set(BigInt(id), BigInt(ts));
  return { minimum: BigInt(minimum), stores };
}
