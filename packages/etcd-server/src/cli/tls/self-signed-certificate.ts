import { syncDirectory } from '@tikv-client/runtime';
import { mkdir, open, rename, rm, stat } from 'node:fs/promises';
import { isIP } from 'node:net';
import { dirname, join } from 'node:path';
import { generate } from 'selfsigned';
import type { SecurePorts } from './secure-ports.js';

/**
 * Supplies a self-signed certificate for auto-TLS, and stores it in the data directory for later starts.
 * @param dataDir Without it, the certificate is kept in memory.
 * @param side The subdirectory. Client and peer ports have separate certificates.
 * @param now Unix time in milliseconds.
 */
export async function withSelfSignedCertificate(
  ports: SecurePorts,
  dataDir: string | undefined,
  side: 'client' | 'peer',
  now: number,
): Promise<SecurePorts> {
  if (!ports.files.isOwn) return ports;
  if (dataDir === undefined) return { ...ports, files: { ...ports.files, inMemory: await selfSigned(ports, now) } };
  const folder = join(dataDir, 'fixtures', side);
  const files = { ...ports.files, cert: join(folder, 'cert.pem'), key: join(folder, 'key.pem') };
  if (!(await hasContent(files.key)) || !(await hasContent(files.cert))) {
    const made = await selfSigned(ports, now);
    await mkdir(folder, { recursive: true, mode: 0o700 });
    // The key gets its name last, so a key always belongs to a complete certificate.
    await rm(files.key, { force: true });
    await syncDirectory(folder);
    await writeSynced(files.cert, made.cert);
    await writeSynced(`${files.key}.part`, made.key, 0o600);
    await rename(`${files.key}.part`, files.key);
    for (const changed of [folder, dirname(folder), dataDir]) await syncDirectory(changed);
  }
  return { ...ports, files };
}

async function writeSynced(path: string, text: string, mode?: number): Promise<void> {
  const file = await open(path, 'w', mode);
  try {
    await file.writeFile(text);
    await file.sync();
  } finally {
    await file.close();
  }
}

/** Releases up to 0.6 did not sync these files, so a power failure may have left them empty. */
function hasContent(path: string): Promise<boolean> {
  return stat(path).then(
    ({ size }) => size > 0,
    () => false,
  );
}

async function selfSigned(ports: SecurePorts, now: number): Promise<{ readonly cert: string; readonly key: string }> {
  // Include the plain-text ports, because they may switch to TLS later and the certificate is not regenerated.
  const hosts = Array.from(new Set([...ports.addresses, ...ports.plain]), (address) =>
    address.startsWith('unix:') ? 'localhost' : address.replace(/:\d+$/, '').replaceAll(/[[\]]/g, ''),
  );
  const made = await generate([{ name: 'organizationName', value: 'etcd' }], {
    keyType: 'ec',
    algorithm: 'sha256',
    notBeforeDate: new Date(now),
    notAfterDate: new Date(now + ports.validYears * yearMs),
    extensions: [
      { name: 'basicConstraints', cA: false },
      {
        name: 'subjectAltName',
        altNames: hosts.map((host) => (isIP(host) === 0 ? { type: 2, value: host } : { type: 7, ip: host })),
      },
    ],
  });
  return { cert: made.cert, key: made.private };
}

const yearMs = 365 * 24 * 3_600_000;
