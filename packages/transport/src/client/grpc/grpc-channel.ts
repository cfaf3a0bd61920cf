// Every run-time use of grpc-js by the client is reached from this module, which `Connection` imports on its first
// connection attempt.
import { Channel, compressionAlgorithms, connectivityState } from '@grpc/grpc-js';
import type { ChannelOptions as GrpcChannelOptions } from '@grpc/grpc-js';
import type { Logger } from '@tikv-client/runtime';
import { formatAddress } from '@tikv-client/http2';
import type { HostPort, Metadata } from '@tikv-client/http2';
import type { ResolvedChannelOptions, TlsTarget } from '@tikv-client/http2/building-blocks';
import { toGrpcMetadata } from '../../protocol/to-grpc-metadata.js';
import { DialCredentials } from './channel-credentials.js';
import type { DialObserver } from './channel-credentials.js';
import { endpointScheme, registerEndpointResolver, withEndpoints } from './endpoint-resolver.js';
import type { DialAddress } from './endpoint-resolver.js';
import { explainFailure } from './failure-probe.js';
import { takeLogsOf } from './log-bridge.js';

export type GrpcCall = ReturnType<Channel['createCall']>;
export type CallListener = Parameters<GrpcCall['start']>[1];

export interface GrpcChannelSetup {
  readonly target: HostPort;
  readonly addresses: readonly DialAddress[];
  readonly tls: TlsTarget | undefined;
  readonly options: ResolvedChannelOptions;
  readonly observer: DialObserver;
  readonly logger: Logger;
}

/** A grpc-js channel that starts connecting to resolved addresses as soon as it is created. */
export class GrpcChannel {
  /** Stops routing grpc-js's log lines about this channel to the logger. */
  readonly releaseLogs: () => void;
  readonly #channel: Channel;
  #isClosed = false;

  constructor({ target, addresses, tls, options, observer, logger }: GrpcChannelSetup) {
    registerEndpointResolver();
    const authority = options.authority ?? formatAddress(tls?.serverName ?? target.host, target.port);
    const uri = `${endpointScheme}:${formatAddress(target.host, target.port)}`;
    this.releaseLogs = takeLogsOf(uri, logger);
    const channelOptions = withEndpoints(grpcOptions(options, authority), addresses);
    this.#channel = new Channel(uri, new DialCredentials(observer, tls), channelOptions);
    this.#channel.getConnectivityState(true);
  }

  /** Reports the current state, then every change until the channel is closed. */
  watch(onState: (state: 'ready' | 'failed' | 'not ready') => void): void {
    const state = this.#channel.getConnectivityState(false);
    if (state === connectivityState.READY) onState('ready');
    else onState(state === connectivityState.TRANSIENT_FAILURE ? 'failed' : 'not ready');
    if (this.#isClosed) return;
    this.#channel.watchConnectivityState(state, Infinity, () => {
      if (!this.#isClosed) this.watch(onState);
    });
  }

  /** `deadline` is wall-clock time in milliseconds. */
  createCall(path: string, deadline: number): GrpcCall {
    return this.#channel.createCall(path, deadline, undefined, null, undefined);
  }

  startCall(call: GrpcCall, metadata: Metadata | undefined, listener: CallListener): void {
    call.start(toGrpcMetadata(metadata), listener);
  }

  explainFailure(done: (reason: string) => void): void {
    explainFailure(this.#channel, done);
  }

  close(): void {
    this.#isClosed = true;
    this.#channel.close();
  }
}

function grpcOptions(options: ResolvedChannelOptions, authority: string): GrpcChannelOptions {
  return {
    'grpc.default_authority': authority,
    // Connections of two channels are never shared, and nothing is read from the environment.
    'grpc.use_local_subchannel_pool': 1,
    'grpc.enable_http_proxy': 0,
    'grpc.service_config_disable_resolution': 1,
    'grpc.enable_channelz': 0,
    'grpc.enable_retries': 0,
    'grpc.max_send_message_length': -1,
    'grpc.max_receive_message_length': options.maxReceiveBytes,
    'grpc.keepalive_time_ms': options.keepaliveTimeMs,
    // `SilenceWatch` detects an unresponsive peer instead.
    'grpc.keepalive_timeout_ms': 2 ** 31 - 1,
    // Go's servers, PD and etcd among them, close connections that are pinged with no call on them.
    'grpc.keepalive_permit_without_calls': 0,
    'grpc-node.flow_control_window': options.windowBytes,
    'grpc.client_idle_timeout_ms': 2 ** 31 - 1,
    'grpc.default_compression_algorithm':
      options.compression === 'gzip' ? compressionAlgorithms.gzip : compressionAlgorithms.identity,
  };
}
