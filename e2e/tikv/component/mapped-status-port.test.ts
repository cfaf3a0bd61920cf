import { createGrpcListener } from '@tikv-client/transport';
import type { ChannelTls } from '@tikv-client/transport';
import { expect, onTestFinished, test } from 'vitest';
import { makeCertificates } from '../../../packages/transport/test/certificates.js';
import { mappedHttpGet, systemHttpGet } from '../../../packages/connection/src/server-config/http-get.js';

test('a mapped request keeps the advertised address as its Host header and as the name that TLS verifies', async () => {
  const { ca, server: tls } = await makeCertificates();
  const server = await createGrpcListener().listen(
    { http: ({ headers, url }) => ({ status: 200, body: `${headers['host']}${url}` }) },
    { address: '127.0.0.1:0', tls },
  );
  onTestFinished(() => server.close());
  const get = async (address: string, options: ChannelTls = { ca }) =>
    mappedHttpGet(systemHttpGet(options), () => server.address)?.(
      `https://${address}/config?a`,
      new AbortController().signal,
    );

  // The certificate names localhost and 127.0.0.1.
  expect(await get('localhost:443')).toBe('localhost:443/config?a');
  await expect(get('127.0.0.2:1')).rejects.toThrow(/127\.0\.0\.2 is not in the cert's list/);
  await expect(get('other.localhost:1')).rejects.toThrow(/altnames.*\(other\.localhost:1 is mapped to 127\.0\.0\.1:/);
  expect(await get('other.localhost:1', { ca, serverName: 'localhost' })).toBe('other.localhost:1/config?a');
});
