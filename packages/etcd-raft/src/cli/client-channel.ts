import { createGrpcTransport, parseEndpoint } from '@tikv-client/transport';
import type { Channel } from '@tikv-client/transport';
import { readFile } from 'node:fs/promises';

/** The paths given as `--cacert`, `--cert` and `--key`. An empty path counts as unset. */
type CertificateFlags = Readonly<Record<'cacert' | 'cert' | 'key', string>>;

/**
 * Opens a channel from a subcommand to a member. `flag` names the source of `url` in errors.
 *
 * As in etcdctl, an endpoint without a scheme uses TLS if any certificate flag is set. A user who passes certificates
 * expects encryption, and must not have a password sent in plain text.
 */
export async function openChannel(url: string, flag: string, files: CertificateFlags): Promise<Channel> {
  const address = parseEndpoint(url, `--${flag}`);
  const paths = [files.cacert, files.cert, files.key];
  const hasScheme = /^(?:https?|unixs?):/.test(url);
  const isSecure = hasScheme ? /^(?:https|unixs):/.test(url) : paths.some(Boolean);
  if (!isSecure) return createGrpcTransport().open(address);
  const [ca, cert, key] = await Promise.all(paths.map(async (path) => (path ? readFile(path) : undefined)));
  return createGrpcTransport().open(address, { tls: { ca, cert, key } });
}
