import { systemClock } from '@tikv-client/runtime';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Registry } from 'prom-client';
import { expect, onTestFinished, test } from 'vitest';
import { issue } from '../../http2/test/issue-certificate.js';
import { addCertificateMetrics } from '../src/cli/tls/certificate-metrics.js';

const expiringIn = (...days: number[]): string =>
  days.map((to) => issue('test', { extensions: [], validDays: [-1, to] }).cert).join('\n');

test('a chain expires with its first certificate, a bundle with its last, and each scrape rereads them', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'certificate-metrics-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const [cert, trustedCa] = [join(folder, 'cert.pem'), join(folder, 'ca.pem')];
  await writeFile(cert, expiringIn(30, 10));
  await writeFile(trustedCa, expiringIn(1, 300));
  const registry = new Registry();
  addCertificateMetrics(registry, { peer: { cert, clientCert: '', trustedCa } });
  const daysLeft = async () =>
    (await registry.getMetricsAsJSON())[0]!.values.map(({ labels, value }) => [
      `${labels['side']} ${labels['file']}`,
      Math.round((value - systemClock.now() / 1_000) / 86_400),
    ]);
  expect(await daysLeft()).toEqual([
    ['peer cert', 10],
    ['peer trusted-ca', 300],
  ]);
  await writeFile(cert, expiringIn(90));
  await rm(trustedCa);
  expect(await daysLeft()).toEqual([['peer cert', 90]]);
});
