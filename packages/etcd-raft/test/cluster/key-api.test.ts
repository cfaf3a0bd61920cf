import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createEtcdCluster } from '../../src/index.js';
import type { EtcdCluster } from '../../src/index.js';

let cluster: EtcdCluster;
beforeAll(async () => {
  cluster = await createEtcdCluster({ members: 3, keyApi: true });
});
afterAll(() => cluster.close());

interface Request {
  readonly body?: string | Uint8Array<ArrayBuffer>;
  readonly member?: number;
  readonly token?: string;
}

/** Sends a request to one member, and returns the status and body. */
async function send(
  method: string,
  path: string,
  { body, member = 0, token }: Request = {},
): Promise<[number, string]> {
  const headers: Record<string, string> = token === undefined ? {} : { authorization: `Bearer ${token}` };
  const url = `http://${cluster.members[member]!.keyEndpoint}${path}`;
  const response = await fetch(url, { method, headers, ...(body === undefined ? {} : { body }) });
  return [response.status, Buffer.from(await response.arrayBuffer()).toString('latin1')];
}

/** Calls etcd's API through the JSON gateway. */
async function etcd<Body>(path: string, body: object, token?: string): Promise<Body> {
  const headers: Record<string, string> = token === undefined ? {} : { authorization: token };
  const url = `http://${cluster.endpoints[1]}/v3/${path}`;
  return (await (await fetch(url, { method: 'POST', body: JSON.stringify(body), headers })).json()) as Body;
}
const base64 = (text: string): string => Buffer.from(text).toString('base64');
interface Range {
  readonly kvs?: readonly { readonly key: string; readonly value?: string }[];
}

describe('keys', () => {
  test('a write to one member is immediately visible on every member and through the etcd API', async () => {
    expect(await send('PUT', '/my-key', { body: 'hello' })).toEqual([204, '']);
    for (const member of [0, 1, 2]) expect(await send('GET', '/my-key', { member })).toEqual([200, 'hello']);
    expect((await etcd<Range>('kv/range', { key: base64('my-key') })).kvs).toMatchObject([{ value: base64('hello') }]);
    await etcd('kv/put', { key: base64('my-key'), value: base64('again') });
    expect(await send('GET', '/my-key', { member: 2 })).toEqual([200, 'again']);
    expect(await send('DELETE', '/my-key')).toEqual([204, '']);
    expect(await send('GET', '/my-key', { member: 1 })).toEqual([404, 'Failed to GET\n']);
    expect(await send('DELETE', '/my-key')).toEqual([204, '']);
  });

  test('keys and values may be any bytes, including numbers and route names', async () => {
    const value = Uint8Array.from({ length: 256 }, (_, byte) => byte);
    for (const path of ['/%00%ff%2F%3F%25', '/a/b//c', '/4', '/batch', '/members%2F7']) {
      expect([path, ...(await send('PUT', path, { body: value }))]).toEqual([path, 204, '']);
      expect([path, ...(await send('GET', path))]).toEqual([path, 200, Buffer.from(value).toString('latin1')]);
    }
    const { kvs } = await etcd<Range>('kv/range', { key: 'AA==', range_end: 'AQ==' });
    expect(kvs).toMatchObject([{ key: Buffer.from([0, 255, 47, 63, 37]).toString('base64') }]);
    expect(await send('DELETE', '/4')).toEqual([204, '']);
    expect(await send('GET', '/4')).toEqual([404, 'Failed to GET\n']);
    expect(await send('PUT', '/empty', { body: '' })).toEqual([204, '']);
    expect(await send('GET', '/empty')).toEqual([200, '']);
  });

  test('a batch is atomic', async () => {
    await send('PUT', '/old', { body: '1' });
    const put = (key: string) => ({ op: 'put', key: base64(key), value: base64(key) });
    const batch = JSON.stringify([put('one'), put('two'), { op: 'delete', key: base64('old') }]);
    expect(await send('POST', '/batch', { body: batch })).toEqual([204, '']);
    expect(await Promise.all(['/one', '/two', '/old'].map(async (path) => (await send('GET', path))[0]))).toEqual([
      200, 200, 404,
    ]);
    const twice = await send('POST', '/batch', { body: JSON.stringify([put('three'), put('three')]) });
    expect(twice).toEqual([400, 'etcdserver: duplicate key given in txn request\n']);
    expect((await send('GET', '/three'))[0]).toBe(404);
  });
});

test.each([
  ['PATCH', '/a', 405, 'Method not allowed', undefined],
  ['PUT', '/', 400, 'etcdserver: key is not provided', 'x'],
  ['PUT', '/a?b', 400, 'query parameters are not supported; write a question mark in a key as %3F', 'x'],
  ['PUT', '/a%b', 400, 'invalid percent-encoding; write a percent sign in a key as %25', 'x'],
  ['PUT', '/a', 400, 'etcdserver: request is too large', 'x'.repeat(2_000_000)],
  ['POST', '/a', 400, 'POST is only for /batch and /members/ID; use PUT to write a key', 'x'],
  ['POST', '/batch', 400, 'the batch is not JSON: ', '{'],
  ['POST', '/batch', 400, 'the batch must be an array of {"op", "key", "value"} objects', '{}'],
  ['POST', '/batch', 400, 'etcdserver: too many operations in txn request', JSON.stringify(Array(129).fill({}))],
  ['POST', '/batch', 400, 'entry 0: op must be "put" or "delete"', '[{"op":"get"}]'],
  ['POST', '/batch', 400, 'entry 0: value must be base64', '[{"op":"put","key":"YQ==","value":1}]'],
  [
    'POST',
    '/batch',
    400,
    'entry 0: unknown field ttl; the fields are op, key and value',
    '[{"op":"put","key":"YQ==","ttl":1}]',
  ],
  ['POST', '/members/four', 400, '/members/ID requires a numeric member id', 'http://x:1'],
  ['DELETE', '/members/0', 400, '/members/ID requires a numeric member id', undefined],
  ['DELETE', '/members/77', 404, 'etcdserver: member not found', undefined],
])('%s %s is rejected: %i %s', async (method, path, status, text, body) => {
  const [code, message] = await send(method, path, body === undefined ? {} : { body });
  expect([code, message.slice(0, text.length)]).toEqual([status, text]);
});

test('a cross-origin POST is rejected', async () => {
  const endpoint = cluster.members[0]!.keyEndpoint!;
  const post = async (path: string, body: string, origin: string): Promise<number> =>
    (await fetch(`http://${endpoint}${path}`, { method: 'POST', body, headers: { origin } })).status;
  const batch = JSON.stringify([{ op: 'put', key: base64('planted'), value: '' }]);
  for (const origin of ['https://evil.example', 'null', `http://${endpoint}.evil.example`]) {
    expect([origin, await post('/batch', batch, origin)]).toEqual([origin, 403]);
    expect([origin, await post('/members/66', 'http://evil:2380', origin)]).toEqual([origin, 403]);
  }
  expect((await send('GET', '/planted'))[0]).toBe(404);
  expect(await post('/batch', batch, `http://${endpoint}`)).toBe(204);
});

test('members are added and removed with IDs that the caller chooses', async () => {
  interface Members {
    readonly members: readonly { readonly ID: string; readonly peerURLs: readonly string[] }[];
  }
  expect(await send('POST', '/members/42', { body: 'http://later:2380' })).toEqual([204, '']);
  const { members } = await etcd<Members>('cluster/member/list', {});
  expect(members.find(({ ID }) => ID === '42')).toMatchObject({ peerURLs: ['http://later:2380'] });
  expect(await send('POST', '/members/42', { body: 'http://other:2380' })).toEqual([
    400,
    'etcdserver: member ID already exist\n',
  ]);
  expect(await send('DELETE', '/members/42')).toEqual([204, '']);
  expect((await etcd<Members>('cluster/member/list', {})).members).toHaveLength(3);
});

test('with authentication enabled, a token identifies the caller', async () => {
  const [name, password] = ['root', 'secret'];
  await etcd('auth/user/add', { name, password });
  await etcd('auth/user/grant', { user: name, role: 'root' });
  await etcd('auth/enable', {});
  const { token } = await etcd<{ readonly token: string }>('auth/authenticate', { name, password });
  try {
    expect(await send('PUT', '/closed', { body: 'x' })).toEqual([401, 'etcdserver: user name is empty\n']);
    expect((await send('POST', '/members/9', { body: 'http://nine:2380' }))[0]).toBe(401);
    expect(await send('PUT', '/closed', { body: 'x', token: 'guess.1' })).toEqual([
      401,
      'etcdserver: invalid auth token\n',
    ]);
    expect(await send('PUT', '/closed', { body: 'x', token })).toEqual([204, '']);
    expect(await send('GET', '/closed', { token, member: 2 })).toEqual([200, 'x']);
  } finally {
    await etcd('auth/disable', {}, token);
  }
});
