import { ConfigError } from 'tikv-client';
import type { TikvClientDeps } from 'tikv-client';
import { describe, expect, it } from 'vitest';
import { clusterUnderTest, until } from './cluster-under-test.js';

const closed: TikvClientDeps = { http: () => Promise.reject(new Error('connection refused')) };
const detect = { apiVersion: undefined, versionCheckTimeoutMs: 30_000 };

describe('without a status port', () => {
  it.each(['v1', 'v1ttl', 'v2'] as const)('API %s is detected, and another setting is rejected', async (apiVersion) => {
    const cluster = await clusterUnderTest({ apiVersion, data: apiVersion === 'v1ttl' ? 'raw' : 'txn' });
    expect((await cluster.connect(detect, closed)).apiVersion).toBe(apiVersion);
    const wrong = { ...detect, apiVersion: apiVersion === 'v1' ? 'v2' : 'v1' } as const;
    await expect(cluster.connect(wrong, closed)).rejects.toThrow(ConfigError);
  });
});

it('PD splits regions at the DEFAULT keyspace under API v1', async () => {
  const cluster = await clusterUnderTest({
    needs: ['split at the default keyspace'],
    embedded: { version: '8.5', splitDefaultKeyspace: true },
  });
  const { admin } = await cluster.connect();
  // A new PD makes these splits in the background.
  await until('regions start at both ends of the raw and the transactional range', async () => {
    const regions = await admin.regions({ start: 'r', end: 'y' });
    const starts = regions.map(({ startKey }) => Buffer.from(startKey).toString('hex'));
    return ['72000000', '72000001', '78000000', '78000001'].every((key) => starts.includes(key));
  });
});
