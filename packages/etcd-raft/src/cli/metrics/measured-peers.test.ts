import { encodeAddressing, peerPaths } from '@tikv-client/raft-node/internal';
import { SimulatedClock } from '@tikv-client/runtime';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Channel, Handlers, RpcOptions, ServerCall, ServerStream, StreamHandlers } from '@tikv-client/transport';
import { Registry } from 'prom-client';
import { expect, test, vi } from 'vitest';
import { measuredPeers } from './measured-peers.js';

/** Creates a measured transport whose streams the test controls. */
function create() {
  const registry = new Registry();
  const calls: { readonly options: RpcOptions; readonly handlers: StreamHandlers }[] = [];
  const channel: Channel = {
    address: 'b',
    state: 'ready',
    bytesReceived: 0,
    bytesSent: 0,
    unary: () => () => undefined,
    stream: (_path, options, handlers) => {
      calls.push({ options, handlers });
      return { send: () => true, end: () => undefined, cancel: () => undefined };
    },
    close: () => undefined,
  };
  let served: Handlers = {};
  const listen = (handlers: Handlers): Promise<never> => {
    served = handlers;
    return new Promise(() => undefined);
  };
  const { transport, listener } = measuredPeers(
    { transport: { open: () => channel }, listener: { listen } },
    new SimulatedClock(),
    registry,
  );
  const measured = transport.open('b');
  const open = (path: string, to = 11n) => {
    const metadata = encodeAddressing({ clusterId: 1n, from: 10n, to });
    const ignore = (): void => undefined;
    measured.stream(path, { deadline: Infinity, metadata }, { onMessage: ignore, onEnd: ignore });
    return calls.at(-1)!;
  };
  const valueOf = async (name: string): Promise<string | undefined> =>
    new RegExp(`^${name}\\{.*\\} (.*)$`, 'm').exec(await registry.metrics())?.[1];
  const serve = vi.fn<() => { onMessage(): void }>(() => ({ onMessage: () => undefined }));
  void listener.listen({ stream: { [peerPaths.messages]: serve, [peerPaths.snapshot]: serve } }, { address: 'a' });
  const accept = (path: string, from: bigint): void => {
    const metadata = encodeAddressing({ clusterId: 1n, from, to: 10n });
    served.stream![path]!({} as ServerStream, { metadata } as ServerCall).onClose?.();
  };
  return { open, accept, serve, registry, valueOf };
}

test('a peer counts as connected while any of its streams is open, whichever ends first', async () => {
  const { open, valueOf } = create();
  const active = () => valueOf('etcd_network_active_peers');
  const first = open(peerPaths.messages);
  expect(await active()).toBe('0');
  first.options.onMetadata!([]);
  expect(await active()).toBe('1');
  const second = open(peerPaths.messages);
  second.options.onMetadata!([]);
  expect(await active()).toBe('1');
  first.handlers.onEnd({ code: StatusCode.CANCELLED, message: '' });
  expect(await active()).toBe('1');
  second.handlers.onEnd({ code: StatusCode.UNAVAILABLE, message: '' });
  expect(await active()).toBe('0');
  expect(await valueOf('etcd_network_disconnected_peers_total')).toBe('2');
  expect(await valueOf('etcd_network_peer_sent_failures_total')).toBe('1');
});

test('snapshot transfers are counted as successes or failures', async () => {
  const { open, valueOf } = create();
  const [lost, sent] = [open(peerPaths.snapshot), open(peerPaths.snapshot)];
  expect(await valueOf('etcd_network_snapshot_send_inflights_total')).toBe('2');
  lost.handlers.onEnd({ code: StatusCode.UNAVAILABLE, message: '' });
  sent.handlers.onEnd({ code: StatusCode.OK, message: '' });
  expect(await valueOf('etcd_network_snapshot_send_inflights_total')).toBe('0');
  expect(await valueOf('etcd_network_snapshot_send_failures')).toBe('1');
  expect(await valueOf('etcd_network_snapshot_send_success')).toBe('1');
  expect(await valueOf('etcd_network_snapshot_send_total_duration_seconds_count')).toBe('1');
});

test('the member IDs that peers claim add a limited number of series', async () => {
  const { open, accept, registry } = create();
  const seriesAfter = async (first: bigint): Promise<number> => {
    for (let id = first; id < first + 300n; id += 1n) {
      for (const path of [peerPaths.messages, peerPaths.snapshot]) {
        accept(path, id);
        open(path, id).handlers.onEnd({ code: StatusCode.UNAVAILABLE, message: '' });
      }
    }
    return (await registry.metrics()).split('\n').length;
  };
  expect(await seriesAfter(1_000n)).toBe(await seriesAfter(2_000n));
  expect(await registry.metrics()).toContain('etcd_network_peer_received_bytes_total{From="other"}');
});

test('a rejected snapshot adds no series, and does not stay in flight', async () => {
  const { accept, serve, valueOf } = create();
  serve.mockImplementationOnce(() => {
    throw new StatusError(StatusCode.FAILED_PRECONDITION, 'cluster ID mismatch');
  });
  expect(() => accept(peerPaths.snapshot, 11n)).toThrow('cluster ID mismatch');
  expect(await valueOf('etcd_network_snapshot_receive_inflights_total')).toBeUndefined();
});
