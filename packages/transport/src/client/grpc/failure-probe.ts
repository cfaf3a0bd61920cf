import { Metadata } from '@grpc/grpc-js';
import type { Channel as GrpcChannel } from '@grpc/grpc-js';

/**
 * Finds out why a grpc-js channel is in TRANSIENT_FAILURE. A call on it fails immediately, with the reason in its
 * details.
 */
export function explainFailure(channel: GrpcChannel, done: (reason: string) => void): void {
  const probe = channel.createCall('/', Infinity, undefined, null, undefined);
  probe.start(new Metadata(), {
    onReceiveMetadata() {},
    onReceiveMessage() {},
    onReceiveStatus: (status) => done(reasonIn(status.details)),
  });
}

/** Strips grpc-js's preamble, timestamp and note. */
function reasonIn(details: string): string {
  return details
    .replace(/^No connection established\. Last error: (?:Error: )?/, '')
    .replace(/ \(\d{4}-\d\d-\d\dT[^)]*\)/, '')
    .replace(/\.? Resolution note:\s*$/, '')
    .trim();
}
