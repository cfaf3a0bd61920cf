import { X509Certificate } from 'node:crypto';
import { generate } from 'selfsigned';
import { beforeAll, describe, expect, test } from 'vitest';
import { isAllowed, requireOrigin } from './client-rules.js';
import type { HostNames } from './client-rules.js';

let certificate: X509Certificate;
let unbound: X509Certificate;
beforeAll(async () => {
  const subject = [{ name: 'commonName', value: 'm1' }];
  const options = { keyType: 'ec', algorithm: 'sha256' } as const;
  const altNames = [
    { type: 2, value: 'm1.example' },
    { type: 2, value: '*.members.example' },
    { type: 2, value: '*.etcd' },
    { type: 7, ip: '10.0.0.1' },
  ] as const;
  const made = await generate(subject, {
    ...options,
    extensions: [{ name: 'subjectAltName', altNames: [...altNames] }],
  });
  certificate = new X509Certificate(made.cert);
  unbound = new X509Certificate(
    (await generate(subject, { ...options, extensions: [{ name: 'basicConstraints', cA: false }] })).cert,
  );
});

describe('allowed client certificates', () => {
  test.each<[readonly string[], readonly string[], boolean]>([
    [[], [], true],
    [[], ['etcd-0.etcd'], true],
    [[], ['.example'], true],
    [[], ['.m1.example'], false],
    [[], ['.ample'], false],
    [['m2', 'm1'], [], true],
    [['m1.example'], [], false],
    [[], ['m1.example'], true],
    [[], ['a.members.example'], true],
    [[], ['10.0.0.1'], true],
    [[], ['m1', '10.0.0.2'], false],
  ])('with the allowed names %j and hosts %j, isAllowed returns %j', (names, hosts, isAccepted) => {
    expect(isAllowed(certificate, { names, hosts, checksOrigin: false })).toBe(isAccepted);
  });
});

describe('the origin check accepts a certificate', () => {
  const hostNames: HostNames = {
    namesOf: async (address) => (address === '10.0.0.3' ? ['x.members.example'] : []),
    addressesOf: async (name) => (name === 'm1.example' ? ['10.0.0.2'] : []),
  };

  test.each([
    ['an address in it', '10.0.0.1'],
    ['an address of a host in it', '10.0.0.2'],
    ['a host that its pattern covers', '10.0.0.3'],
  ])('at %s', async (_, address) => {
    await requireOrigin(certificate, address, hostNames);
  });

  test.each([
    ['namesOf', '10.0.0.2'],
    ['addressesOf', '10.0.0.3'],
  ])('although %s hangs or fails, and cancels that lookup', async (lookup, address) => {
    const signals: AbortSignal[] = [];
    const hang = (_: string, signal: AbortSignal) => new Promise(() => signals.push(signal));
    await requireOrigin(certificate, address, { ...hostNames, [lookup]: hang });
    expect(signals.map(({ aborted }) => aborted)).toEqual([true]);
    await requireOrigin(certificate, address, { ...hostNames, [lookup]: () => Promise.reject(new Error('failed')) });
  });

  test('from no other address, unless it lists no hosts', async () => {
    const check = requireOrigin(certificate, '10.0.0.4', hostNames);
    await expect(check).rejects.toThrow(
      'tls: "10.0.0.4" does not match any of DNSNames ["m1.example" "*.members.example" "*.etcd"]',
    );
    await requireOrigin(unbound, '10.0.0.4', hostNames);
  });
});
