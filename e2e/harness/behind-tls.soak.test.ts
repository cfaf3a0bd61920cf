import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { systemClock } from '@tikv-client/runtime';
import { demoOptionsSchema, runDemo } from '@tikv-client/test-harness';
import { expect, test } from 'vitest';
import { openTarget } from '../../packages/test-harness/src/cli/execute/open-target.js';
import { makeCertificates } from '../../packages/transport/test/certificates.js';

test('the harness works on a TLS-only TiKV, also through proxies', { timeout: 60_000 }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'harness-tls-'));
  const { ca, client, server } = await makeCertificates();
  const files = { ca, ...client };
  for (const [name, pem] of Object.entries(files)) writeFileSync(join(folder, name), pem);
  const cluster = await createEmbeddedCluster({ stores: 1, apiVersion: 'v2', tls: { ...server, clientCa: ca } });
  try {
    const result = await runDemo(
      demoOptionsSchema.parse({
        pd: [...cluster.pdEndpoints],
        ca: join(folder, 'ca'),
        cert: join(folder, 'cert'),
        key: join(folder, 'key'),
        apiVersion: 2,
        mode: 'txn',
        workloads: ['counter'],
        faults: ['reset-connections'],
        durationMs: 500,
        concurrency: 4,
      }),
      {
        clock: systemClock,
        openTarget,
        signal: new AbortController().signal,
        onProgress: () => undefined,
        onWorkload: () => undefined,
      },
    );
    expect(result).toMatchObject({ ok: true, workloads: [{ faults: [{ what: 'all connections are reset' }] }] });
  } finally {
    await cluster.close();
    rmSync(folder, { recursive: true });
  }
});
