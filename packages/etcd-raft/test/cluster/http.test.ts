import { MemoryDisk, silentLogger, systemClock, systemRandom } from '@tikv-client/runtime';
import { createGrpcListener, MemoryNetwork } from '@tikv-client/transport';
import { once } from 'node:events';
import { get } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { WebSocket } from 'ws';
import { createEtcdCluster } from '../../src/index.js';
import type { EtcdCluster } from '../../src/index.js';
import { EtcdMember } from '../../src/member/etcd-member.js';
import { fetchOver, protocols } from './fetch-over.js';

let cluster: EtcdCluster;
beforeAll(async () => {
  cluster = await createEtcdCluster();
});
afterAll(() => cluster.close());

describe.each(protocols)('over %s', (protocol) => {
  const post = (path: string, body: object, headers: Record<string, string> = {}): Promise<Response> =>
    fetchOver(protocol, `http://${cluster.endpoints[0]}${path}`, { body: JSON.stringify(body), headers });

  test('a watch streams one line per change, until the client disconnects', async () => {
    const watch = await post('/v3/watch', { create_request: { key: 'd2F0Y2hlZA==' } });
    const lines: { readonly result: { readonly created?: boolean; readonly events?: readonly object[] } }[] = [];
    let text = '';
    for await (const chunk of watch.body!) {
      text += Buffer.from(chunk as Uint8Array).toString();
      const whole = text.split('\n');
      text = whole.pop()!;
      lines.push(...whole.map((line) => JSON.parse(line) as (typeof lines)[number]));
      if (lines.length === 1) await post('/v3/kv/put', { key: 'd2F0Y2hlZA==', value: 'MQ==' });
      if (lines.length >= 2) break;
    }
    await post('/v3/kv/deleterange', { key: 'd2F0Y2hlZA==' });
    expect(lines[0]?.result.created).toBe(true);
    expect(lines[1]?.result.events).toMatchObject([{ kv: { key: 'd2F0Y2hlZA==', value: 'MQ==', version: '1' } }]);
  });

  test('a watch that is read late has every event', async () => {
    const watch = await post('/v3/watch', { create_request: { key: 'c2xvdw==' } });
    const reader = watch.body!.pipeThrough(new TextDecoderStream()).getReader();
    await reader.read();
    const values = [...Array.from({ length: 4 }, () => 'A'.repeat(200_000)), 'bGFzdA=='];
    for (const value of values) await post('/v3/kv/put', { key: 'c2xvdw==', value });
    let text = '';
    while (!text.includes('bGFzdA==')) text += (await reader.read()).value!.trim();
    expect(text.match(/"kv"/g)).toHaveLength(values.length);
  });

  test('a member that has not joined responds to probes, scrapes and the gateway', async () => {
    const network = new MemoryNetwork({ clock: systemClock });
    const members = ['a', 'b'].map((name) => ({ name, peerUrls: [`http://${name}:2380`] }));
    const system = { clock: systemClock, random: systemRandom, logger: silentLogger, clients: createGrpcListener() };
    const member = await EtcdMember.open(
      {
        initialCluster: { name: 'a', members, state: 'new', token: 't' },
        peerAddresses: ['a:2380'],
        clientAddresses: ['127.0.0.1:0'],
      },
      { ...system, disk: new MemoryDisk(), peers: { transport: network, listener: network } },
    );
    onTestFinished(() => member.kill());
    const status = async (path: string, options = {}) =>
      (await fetchOver(protocol, `http://${member.endpoints[0]}${path}`, options)).status;
    expect(await status('/livez?exclude=serializable_read')).toBe(200);
    expect(await status('/metrics')).toBe(200);
    expect(await status('/health')).toBe(503);
    expect(await status('/v3/kv/range', { body: '{"key":"YQ=="}' })).toBe(503);
  });

  test('with authentication enabled, a request needs a token', async () => {
    await post('/v3/auth/user/add', { name: 'root', password: 'secret' });
    await post('/v3/auth/user/grant', { user: 'root', role: 'root' });
    await post('/v3/auth/enable', {});
    try {
      const rejected = await post('/v3/kv/range', { key: 'YQ==' });
      expect([rejected.status, await rejected.json()]).toEqual([
        400,
        { code: 3, message: 'etcdserver: user name is empty' },
      ]);
      const reply = await post('/v3/auth/authenticate', { name: 'root', password: 'secret' });
      const { token } = (await reply.json()) as { readonly token: string };
      expect((await post('/v3/kv/range', { key: 'YQ==' }, { authorization: token })).status).toBe(200);
      // HTTP clients also send the token in this header (etcd-io/etcd#6643).
      expect((await post('/v3/kv/range', { key: 'YQ==' }, { 'Grpc-Metadata-Token': token })).status).toBe(200);
      expect((await post('/v3/auth/disable', {}, { authorization: token })).status).toBe(200);
    } finally {
      await post('/v3/auth/disable', {});
    }
  });

  test('metrics have the names and labels of etcd', async () => {
    await post('/v3/kv/range', {});
    await post('/v3/kv/deleterange', { key: 'AA==', range_end: 'AA==' });
    for (const key of ['YQ==', 'YQ==', 'Yg==', 'Yw==']) await post('/v3/kv/put', { key });
    await post('/v3/kv/deleterange', { key: 'Yw==' });
    const reply = await fetchOver(protocol, `http://${cluster.endpoints[0]}/metrics`);
    const text = await reply.text();
    expect(reply.headers.get('content-type')).toContain('text/plain; version=0.0.4');
    expect(text).toContain('\netcd_server_has_leader 1\n');
    expect(text).toContain('\netcd_debugging_mvcc_keys_total 2\n');
    expect(text).toContain('\netcd_server_version{server_version="3.7.1"} 1\n');
    expect(text).toMatch(
      /^grpc_server_handled_total\{grpc_code="InvalidArgument",grpc_method="Range",grpc_service="etcdserverpb.KV",grpc_type="unary"\} \d+$/m,
    );
  });

  test('/debug/vars reports the Raft status', async () => {
    const reply = await fetchOver(protocol, `http://${cluster.endpoints[0]}/debug/vars`);
    const { 'raft.status': status } = (await reply.json()) as { readonly 'raft.status': { readonly id: string } };
    expect(status).toMatchObject({ lead: status.id, raftState: 'StateLeader' });
  });
});

test('a watch over a WebSocket ends when its member stops, and does not delay the shutdown', async () => {
  const own = await createEtcdCluster();
  onTestFinished(() => own.close());
  const client = new WebSocket(`ws://${own.endpoints[0]}/v3/watch`);
  const received: unknown[] = [];
  client.on('message', (message) => received.push(JSON.parse(String(message as Buffer))));
  const closed = once(client, 'close');
  await once(client, 'open');
  client.send('{"create_request":{"key":"d2F0Y2hlZA=="}}');
  await once(client, 'message');
  await own.stopMember('etcd-1');
  expect((await closed)[0]).toBe(1006);
  expect(received).toEqual([
    { result: { header: expect.anything() as unknown, created: true } },
    { error: { code: 14, message: 'etcdserver: server stopped' } },
  ]);
});

test.each([
  ['//[', 404],
  ['//other/version', 404],
  ['http://other/version', 200],
  ['/health?serializable=true', 200],
])('%s gets the status %d', async (path, status) => {
  const [host, port] = cluster.endpoints[0]!.split(':');
  const [response] = (await once(get({ host, port, path, agent: false }), 'response')) as [IncomingMessage];
  response.resume();
  expect(response.statusCode).toBe(status);
});
