import { tikvVersions } from '@tikv-client/embedded-tikv';
import type { EmbeddedClusterOptions, TikvVersion } from '@tikv-client/embedded-tikv';
import type { TikvClientOptions } from 'tikv-client';
import { expect } from 'vitest';
import { withTxn } from '../txn/txn-setup.js';
import type { Started } from '../txn/txn-setup.js';

export function isSince(version: TikvVersion, first: TikvVersion): boolean {
  return tikvVersions.indexOf(version) >= tikvVersions.indexOf(first);
}

/** Runs `body` on a simulated cluster of this version, then checks that no store received an unsafe request. */
export function onVersion(
  version: TikvVersion,
  body: (started: Started) => Promise<void>,
  options: Partial<TikvClientOptions> = {},
  clusterOptions: EmbeddedClusterOptions = {},
): Promise<void> {
  return withTxn(
    async (started) => {
      await body(started);
      expect(started.cluster.violations()).toEqual([]);
    },
    options,
    { ...clusterOptions, version },
  );
}
