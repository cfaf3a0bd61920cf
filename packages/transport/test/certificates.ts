import { generate } from 'selfsigned';

export interface Certificates {
  readonly ca: string;
  readonly server: { readonly cert: string; readonly key: string };
  readonly client: { readonly cert: string; readonly key: string };
}

/**
 * Creates a CA, a server certificate for localhost and 127.0.0.1, and a client certificate.
 * @param serverUntil When the server's certificate expires. The default is a year from now.
 * @param clientUntil The same for the client's certificate.
 */
export async function makeCertificates(serverUntil?: Date, clientUntil?: Date): Promise<Certificates> {
  const common = { keyType: 'ec', algorithm: 'sha256' } as const;
  const until = (end: Date | undefined) => (end === undefined ? {} : { notBeforeDate: new Date(0), notAfterDate: end });
  const authority = await generate([{ name: 'commonName', value: 'test authority' }], {
    ...common,
    extensions: [
      { name: 'basicConstraints', cA: true, critical: true },
      { name: 'keyUsage', keyCertSign: true, cRLSign: true, critical: true },
    ],
  });
  const ca = { key: authority.private, cert: authority.cert };
  const server = await generate([{ name: 'commonName', value: 'localhost' }], {
    ...common,
    ca,
    ...until(serverUntil),
    extensions: [
      { name: 'basicConstraints', cA: false },
      {
        name: 'subjectAltName',
        altNames: [
          { type: 2, value: 'localhost' },
          { type: 7, ip: '127.0.0.1' },
        ],
      },
    ],
  });
  const client = await generate([{ name: 'commonName', value: 'a client' }], {
    ...common,
    ca,
    ...until(clientUntil),
    extensions: [
      { name: 'basicConstraints', cA: false },
      { name: 'extKeyUsage', clientAuth: true },
    ],
  });
  return {
    ca: authority.cert,
    server: { cert: server.cert, key: server.private },
    client: { cert: client.cert, key: client.private },
  };
}
