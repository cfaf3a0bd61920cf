import type { Channel, ChannelOptions } from '@tikv-client/http2';

type Counters = 'bytesReceived' | 'bytesSent';

/** A `Channel` that may lack the byte counters. Without them, a client cannot tell a slow transfer from a silent server. */
export interface MinimalChannel extends Omit<Channel, Counters>, Partial<Pick<Channel, Counters>> {}

/** The interface that the TiKV and PD clients need from a custom transport. Every `Transport` satisfies it. */
export interface MinimalTransport {
  /** Creates a channel to `host:port`. Each channel has a separate connection. */
  open(address: string, options?: ChannelOptions): MinimalChannel;
}
