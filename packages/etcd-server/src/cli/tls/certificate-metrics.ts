import { Gauge } from 'prom-client';
import type { Registry } from 'prom-client';
import { certificatesIn } from './certificate-problems.js';
import type { TlsFiles } from './tls-files.js';

/** The certificate files of the client ports and of the peer ports, if they use TLS. */
export type FilesBySide = Partial<Record<'client' | 'peer', Pick<TlsFiles, 'cert' | 'clientCert' | 'trustedCa'>>>;

/** Exports when the certificate files expire. Each scrape reads them, because they can be replaced at any time. */
export function addCertificateMetrics(registry: Registry, sides: FilesBySide): void {
  const gauge: Gauge<'side' | 'file'> = new Gauge({
    name: 'etcd_server_certificate_expiry_timestamp_seconds',
    help: 'Unix time at which a certificate file expires.',
    labelNames: ['side', 'file'],
    registers: [registry],
    collect: () => {
      gauge.reset();
      for (const [side, { cert, clientCert, trustedCa }] of Object.entries(sides)) {
        // A chain needs all of its certificates. A bundle of CAs can still hold the old one after a rotation.
        for (const [file, path, pick] of [
          ['cert', cert, Math.min],
          ['client-cert', clientCert, Math.min],
          ['trusted-ca', trustedCa, Math.max],
        ] as const) {
          const times = certificatesIn(path).map(({ validTo }) => Date.parse(validTo) / 1_000);
          if (times.length > 0) gauge.set({ side, file }, pick(...times));
        }
      }
    },
  });
}
