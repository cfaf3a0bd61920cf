import type { Channel } from '@tikv-client/transport';

/** Returns a channel that starts its calls with `methods`, and has the address, state and counters of `channel`. */
export function wrapChannel(
  channel: Channel,
  methods: Pick<Channel, 'unary' | 'stream'> & Partial<Pick<Channel, 'close'>>,
): Channel {
  return {
    address: channel.address,
    get state() {
      return channel.state;
    },
    get bytesReceived() {
      return channel.bytesReceived;
    },
    get bytesSent() {
      return channel.bytesSent;
    },
    close: () => channel.close(),
    ...methods,
  };
}
