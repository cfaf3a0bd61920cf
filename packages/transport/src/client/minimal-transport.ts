import type { Channel, ChannelOptions } from '@tikv-client/http2';

type Counters = 'bytesReceived' | 'bytesSent';

/** A `Channel` that may lack the byte counters. Without them, a client cannot tell a slow transfer from a silent server. */
export interface MinimalChannel extends Omit<Channel, Counters>, Partial<Pick<Channel, Counters>> {}

/** What the TiKV and PD clients need of a custom transport. Every `Transport` is one. */
export interface MinimalTransport {
  open(address: string, options?: ChannelOptions): MinimalChannel;
}
