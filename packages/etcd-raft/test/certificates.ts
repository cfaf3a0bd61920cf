import { PemConverter, X509CrlGenerator, X509CrlReason } from '@peculiar/x509';
import { subtle, X509Certificate } from 'node:crypto';
import { generate } from 'selfsigned';

export interface Certificates {
  readonly ca: string;
  readonly caKey: string;
  readonly server: { readonly cert: string; readonly key: string };
  readonly client: { readonly cert: string; readonly key: string };
}

/** Generates a CA, a client certificate, and a member certificate for 127.0.0.1 that is valid as server and client. */
export async function makeCertificates(): Promise<Certificates> {
  const curve = { keyType: 'ec', algorithm: 'sha256' } as const;
  const authority = await generate([{ name: 'commonName', value: 'an authority' }], {
    ...curve,
    extensions: [
      { name: 'basicConstraints', cA: true, critical: true },
      { name: 'keyUsage', keyCertSign: true, cRLSign: true, critical: true },
    ],
  });
  const ca = { key: authority.private, cert: authority.cert };
  const signed = async (name: string) => {
    const { cert, private: key } = await generate([{ name: 'commonName', value: name }], {
      ...curve,
      ca,
      extensions: [
        { name: 'basicConstraints', cA: false },
        { name: 'extKeyUsage', serverAuth: true, clientAuth: true },
        { name: 'subjectAltName', altNames: [{ type: 7, ip: '127.0.0.1' }] },
      ],
    });
    return { cert, key };
  };
  return {
    ca: authority.cert,
    caKey: authority.private,
    server: await signed('a member'),
    client: await signed('a client'),
  };
}

/** Returns a CRL in DER that revokes a certificate. */
export async function revocationOf(certificate: string, { ca, caKey }: Certificates): Promise<Uint8Array> {
  const curve = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
  const key = await subtle.importKey('pkcs8', PemConverter.decodeFirst(caKey), curve, false, ['sign']);
  const { serialNumber } = new X509Certificate(certificate);
  const list = await X509CrlGenerator.create({
    issuer: new X509Certificate(ca).subject,
    nextUpdate: new Date(8_640_000_000_000),
    entries: [{ serialNumber: `00${serialNumber}`, reason: X509CrlReason.keyCompromise }],
    signingAlgorithm: curve,
    signingKey: key,
  });
  return new Uint8Array(list.rawData);
}
