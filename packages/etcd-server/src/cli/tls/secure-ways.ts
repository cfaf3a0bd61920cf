import { rateLimitedLogger } from '@tikv-client/runtime';
import type { Clock, Logger } from '@tikv-client/runtime';
import type { Listener, RejectedConnection, Transport } from '@tikv-client/transport';
import { certificateProblems } from './certificate-problems.js';
import { withOwnCertificate } from './own-certificate.js';
import { rejectionText } from './rejection-text.js';
import type { SecurePorts } from './secure-ports.js';
import { systemHostNames } from './system-host-names.js';
import { channelTls, listenerWithTls, serverTls, transportWithTls } from './tls-files.js';

/** To and from others, in plain text where nothing else is said. */
export interface Ways {
  readonly transport: Transport;
  readonly listener: Listener;
}

/**
 * Ways that speak TLS at the ports that are to do so.
 * @param side Whom the ports are for.
 * @param clock Its time is that of a certificate that the member makes for itself.
 */
export async function secureWays(
  { transport, listener }: Ways,
  ports: SecurePorts,
  side: 'client' | 'peer',
  dataDir: string | undefined,
  { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
): Promise<Ways> {
  const { files } = await withOwnCertificate(ports, dataDir, side, clock.now());
  for (const problem of certificateProblems(files, side, clock.now())) {
    logger.warn(`the certificate of the ${side} endpoint may be rejected`, problem);
  }
  const limited = rateLimitedLogger(logger, clock);
  // The message and the field names are etcd's, because log alerts match on them.
  const onRejected = ({ peer, hostName, error }: RejectedConnection): void =>
    limited.warn(`rejected connection on ${side} endpoint`, {
      'remote-addr': peer,
      'server-name': hostName,
      error: rejectionText(error),
    });
  return {
    transport: transportWithTls(transport, channelTls(files)),
    listener: listenerWithTls(listener, ports, serverTls(files, systemHostNames, onRejected)),
  };
}
