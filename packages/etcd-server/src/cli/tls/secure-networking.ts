import { rateLimitedLogger } from '@tikv-client/runtime';
import type { Clock, Logger } from '@tikv-client/runtime';
import type { Listener, RejectedConnection, Transport } from '@tikv-client/transport';
import { certificateProblems } from './certificate-problems.js';
import { withSelfSignedCertificate } from './self-signed-certificate.js';
import { isHangUp, rejectionText } from './rejection-text.js';
import type { SecurePorts } from './secure-ports.js';
import { systemHostNames } from './system-host-names.js';
import { channelTls, listenerWithTls, serverTls, transportWithTls } from './tls-files.js';
import type { TlsFiles } from './tls-files.js';

/** The means to make outgoing connections and to accept incoming ones. */
export interface Networking {
  readonly transport: Transport;
  readonly listener: Listener;
}

/**
 * Adds TLS to a transport, and to the listener's ports that are configured for it. Also returns the files in use.
 * @param side Whether the ports serve clients or peers.
 * @param clock Supplies the start of a self-signed certificate's validity.
 */
export async function secureNetworking(
  { transport, listener }: Networking,
  ports: SecurePorts,
  side: 'client' | 'peer',
  dataDir: string | undefined,
  { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
): Promise<Networking & { readonly files: TlsFiles }> {
  const { files } = await withSelfSignedCertificate(ports, dataDir, side, clock.now());
  for (const problem of certificateProblems(files, side, clock.now())) {
    logger.warn(`the certificate of the ${side} endpoint may be rejected`, problem);
  }
  const limited = rateLimitedLogger(logger, clock);
  const onRejected = ({ peer, hostName, error }: RejectedConnection): void => {
    // Members drop connections that they no longer need, such as after the first response at their first start. A
    // member that distrusts this one logs the cause itself.
    if (side === 'peer' && isHangUp(error)) {
      limited.info('a peer closed its connection during the TLS handshake', { 'remote-addr': peer });
      return;
    }
    // The message and the field names are etcd's, because log alerts match on them.
    limited.warn(`rejected connection on ${side} endpoint`, {
      'remote-addr': peer,
      'server-name': hostName,
      error: rejectionText(error),
    });
  };
  return {
    files,
    transport: transportWithTls(transport, channelTls(files)),
    listener: listenerWithTls(listener, ports, serverTls(files, systemHostNames, onRejected)),
  };
}
