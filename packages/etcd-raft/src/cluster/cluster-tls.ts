import type { ServerTls } from '@tikv-client/transport';

/** What a client needs to connect to a test cluster with generated certificates. All values are PEM. */
export interface ClusterClientTls {
  /** The certificate of the cluster's CA. */
  readonly ca: string;
  /** With `tls: 'mutual'`: a client certificate with the common name `root`. */
  readonly cert?: string;
  /** The private key of `cert`. */
  readonly key?: string;
}

export interface ClusterTls {
  readonly server: ServerTls;
  /** Undefined if the caller supplied the certificates. */
  readonly client: ClusterClientTls | undefined;
}

/** Generates a CA, a server certificate for the loopback addresses and, if `isMutual`, a client certificate. */
export async function generateClusterTls(isMutual: boolean): Promise<ClusterTls> {
  const { generate } = await import('selfsigned');
  const algorithms = { keyType: 'ec', algorithm: 'sha256' } as const;
  const authority = await generate([{ name: 'commonName', value: 'etcd test cluster CA' }], {
    ...algorithms,
    extensions: [
      { name: 'basicConstraints', cA: true, critical: true },
      { name: 'keyUsage', keyCertSign: true, critical: true },
    ],
  });
  const ca = authority.cert;
  const issue = async (name: string): Promise<{ cert: string; key: string }> => {
    const { cert, private: key } = await generate([{ name: 'commonName', value: name }], {
      ...algorithms,
      ca: { cert: ca, key: authority.private },
      extensions: [
        { name: 'basicConstraints', cA: false },
        { name: 'extKeyUsage', serverAuth: true, clientAuth: true },
        {
          name: 'subjectAltName',
          altNames: [
            { type: 2, value: 'localhost' },
            { type: 7, ip: '127.0.0.1' },
          ],
        },
      ],
    });
    return { cert, key };
  };
  const server = await issue('etcd');
  if (!isMutual) return { server, client: { ca } };
  return { server: { ...server, clientCa: ca }, client: { ca, ...(await issue('root')) } };
}
