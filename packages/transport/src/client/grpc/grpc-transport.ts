import { ConfigError } from '@tikv-client/errors';
import { silentLogger, systemClock } from '@tikv-client/runtime';
import type { Channel, ChannelOptions, Transport, TransportDeps } from '@tikv-client/http2';
import { ReconnectingChannel, resolveChannelOptions, systemLookup } from '@tikv-client/http2/building-blocks';
import { GrpcDriver } from './grpc-driver.js';

/** Channels on grpc-js. */
export function createGrpcJsTransport(deps: TransportDeps): Transport {
  const clock = deps.clock ?? systemClock;
  const logger = deps.logger ?? silentLogger;
  const lookup = deps.lookup ?? systemLookup;
  if (deps.localAddress !== undefined) throw new ConfigError('localAddress', 'is not supported with grpc-js');
  return {
    open: (address: string, options: ChannelOptions = {}): Channel =>
      new ReconnectingChannel(
        address,
        clock,
        logger,
        new GrpcDriver(address, resolveChannelOptions(options), clock, logger, lookup),
      ),
  };
}
