import { SimulatedClock } from '@tikv-client/runtime';
import type { HttpResponse } from '@tikv-client/transport';
import { describe, expect, test } from 'vitest';
import { bootstrap, testClusterId, nowMs } from '../../../test/pd/fixture.js';
import { key, peer, region, report } from '../../../test/regions.js';
import { releases } from '../../version/release.js';
import { PdState } from '../state/pd-state.js';
import { createHttpApi } from './http-api.js';

const v1Type = 'application/json; charset=UTF-8';
const v2Type = 'application/json; charset=utf-8';
const octetsType = 'application/octet-stream';
const plainType = 'text/plain; charset=utf-8';

function pd({ empty = false, apiVersion = 1 as 1 | 2 } = {}) {
  const clock = new SimulatedClock();
  let now = nowMs;
  const members = [0, 1].map((index) => ({
    name: `pd${index + 1}`,
    memberId: 3546425123905775697n + BigInt(index),
    address: `127.0.0.1:1537${index}`,
    running: true,
  }));
  const state = new PdState({
    release: releases.main,
    monotonic: () => 0,
    splitReportDelayMs: 0,
    clusterId: testClusterId,
    members,
    firstFreeId: 100n,
    apiVersion,
    maxReplicas: 3,
    now: () => now,
  });
  state.members.updateLeader();
  if (!empty) {
    bootstrap(state);
  }
  const splits: string[] = [];
  const operator = {
    splitRegions: (keys: readonly Uint8Array[]) => {
      splits.push(...keys.map((one) => Buffer.from(one).toString('hex')));
      return Promise.resolve({ regionIds: [], finishedPercentage: 100 });
    },
    transferLeader: () => false,
  };
  const apis = members.map((member) => createHttpApi({ state, member, clock, operator }));
  return {
    state,
    splits,
    clock,
    pass: (ms: number) => {
      now += ms;
    },
    call: async (
      method: string,
      url: string,
      { body = '', member = 0, headers = {} } = {},
    ): Promise<HttpResponse & { text: string }> => {
      const api = apis[member];
      if (api === undefined) {
        throw new Error(`no member ${member}`);
      }
      const signal = new AbortController().signal;
      const response = await api({ method, url, headers, body: Buffer.from(body), signal });
      return { ...response, text: typeof response.body === 'string' ? response.body : '' };
    },
  };
}

/** Compares with a recorded example, ignoring whitespace. */
function sameJson(text: string, expected: string): void {
  const squeeze = (json: string) => json.replaceAll(/\s+(?=(?:[^"\\]|\\.|"(?:[^"\\]|\\.)*")*$)/g, '');
  expect(squeeze(text)).toBe(squeeze(expected));
}

const region4 =
  '{"id":4,"start_key":"","end_key":"6D","epoch":{"conf_ver":1,"version":1},"peers":[{"role_name":"Voter","id":5,"store_id":1},{"role_name":"Voter","id":6,"store_id":2}],' +
  '"leader":{"role_name":"Voter","id":5,"store_id":1},"cpu_usage":0,"written_bytes":0,"read_bytes":0,"written_keys":0,"read_keys":0,' +
  '"approximate_size":1,"approximate_keys":1000,"approximate_kv_size":0,"approximate_columnar_kv_size":0}';

test('checkers are paused for the given seconds, or until they are resumed', async () => {
  const { call, pass } = pd();
  const path = '/pd/api/v1/checker/merge';
  const paused = async (): Promise<unknown> => JSON.parse((await call('GET', path)).text);
  const pause = async (body: string): Promise<[number, unknown]> => {
    const { status, text } = await call('POST', path, { body });
    return [status, JSON.parse(text)];
  };
  expect(await paused()).toEqual({ paused: false });
  expect(await pause('{"delay":300}')).toEqual([200, 'Pause the checker successfully.']);
  expect(await paused()).toEqual({ paused: true });
  pass(300_000);
  expect(await paused()).toEqual({ paused: false });
  await pause('{"delay":300}');
  expect(await pause('{"delay":0}')).toEqual([200, 'Resume the checker successfully.']);
  expect(await paused()).toEqual({ paused: false });
  for (const [body, problem] of [
    ['{}', 'missing pause time'],
    ['{"delay":-1}', 'delay cannot be negative'],
    ['?', 'the body is not JSON'],
  ] as const) {
    expect(await pause(body)).toEqual([400, problem]);
  }
  const unknownChecker = '/pd/api/v1/checker/x';
  expect((await call('GET', unknownChecker)).status).toBe(500);
  expect((await call('POST', unknownChecker, { body: '{"delay":1}' })).text).toContain('checker not found');
});

describe('response formats', () => {
  test('members: exact 64-bit ids, two-space indentation, a newline at the end', async () => {
    const { text, status, headers } = await pd().call('GET', '/pd/api/v1/members');
    expect(status).toBe(200);
    expect(headers).toMatchObject({
      'Content-Type': v1Type,
      'Access-Control-Allow-Origin': '*',
      'Access-Control-Allow-Methods': 'POST, GET, OPTIONS, PUT, DELETE',
      'Access-Control-Allow-Headers': 'accept, content-type, authorization',
    });
    expect(
      text.startsWith(
        '{\n  "header": {\n    "cluster_id": 7710567788443656643\n  },\n  "members": [\n    {\n      "name": "pd1",',
      ),
    ).toBe(true);
    expect(text.endsWith('}\n')).toBe(true);
    const member = (name: string, id: string, port: number) =>
      `{"name":"${name}","member_id":${id},"peer_urls":["http://127.0.0.1:${port}"],"client_urls":["http://127.0.0.1:${port}"],"deploy_path":"embedded","binary_version":"v9.0.0-beta.2","git_hash":"None"}`;
    const first = member('pd1', '3546425123905775697', 15370);
    sameJson(
      text,
      `{"header":{"cluster_id":7710567788443656643},"members":[${first},${member('pd2', '3546425123905775698', 15371)}],"leader":${first},"etcd_leader":${first}}`,
    );
  });

  test.each([
    [
      '/pd/api/v1/leader',
      '{"name":"pd1","member_id":3546425123905775697,"peer_urls":["http://127.0.0.1:15370"],"client_urls":["http://127.0.0.1:15370"]}',
    ],
    ['/pd/api/v1/version', '{"version":"v9.0.0-beta.2","build_time":"","hash":"","branch":""}'],
    [
      '/pd/api/v1/status',
      '{"build_ts":"None","version":"v9.0.0-beta.2","git_hash":"None","start_timestamp":1795256516,"kernel_type":"Classic"}',
    ],
    ['/pd/api/v1/cluster', '{"id":7710567788443656643,"max_peer_count":3}'],
    [
      '/pd/api/v1/cluster/status',
      '{"raft_bootstrap_time":"2026-11-21T10:21:56.732Z","is_initialized":true,"replication_status":""}',
    ],
    [
      '/pd/api/v1/config/replicate',
      '{"max-replicas":3,"location-labels":"","strictly-match-label":"false","enable-placement-rules":"true","enable-placement-rules-cache":"false","isolation-level":""}',
    ],
    ['/pd/api/v1/regions/count', '{"count":2,"regions":null}'],
    [
      '/pd/api/v1/gc/safepoint',
      '{"service_gc_safe_points":[{"service_id":"gc_worker","expired_at":9223372036854775807,"safe_point":0}],"gc_safe_point":0}',
    ],
    [
      '/pd/api/v1/stats/region?start_key=&end_key=',
      '{"count":2,"empty_count":2,"storage_size":2,"user_storage_size":0,"user_columnar_storage_size":0,"storage_keys":2000,"store_leader_count":{"1":2},"store_peer_count":{"1":2,"2":2},' +
        '"store_leader_size":{"1":2},"store_leader_keys":{"1":2000},"store_peer_size":{"1":2,"2":2},"store_peer_keys":{"1":2000,"2":2000}}',
    ],
    [
      '/pd/api/v1/store/1',
      '{"store":{"id":1,"address":"127.0.0.1:15381","version":"8.5.0","status_address":"127.0.0.1:15391","start_timestamp":1795256461,"last_heartbeat":1795256516732000000,"node_state":1,"state_name":"Up"},' +
        '"status":{"capacity":"100GiB","available":"90GiB","used_size":"0B","leader_count":2,"leader_weight":1,"leader_score":2,"leader_size":2,"region_count":2,"region_weight":1,"region_score":2,"region_size":2,' +
        '"start_ts":"2026-11-21T10:21:01Z","last_heartbeat_ts":"2026-11-21T10:21:56.732Z","uptime":"55.732s"}}',
    ],
  ])('GET %s', async (url, expected) => {
    const { text, status, headers } = await pd().call('GET', url);
    expect([status, headers?.['Content-Type']]).toEqual([200, v1Type]);
    sameJson(text, expected);
  });

  test('regions are sent as compact JSON with a binary content type', async () => {
    const { call } = pd();
    const one = await call('GET', '/pd/api/v1/region/id/4');
    expect([one.text, one.headers?.['Content-Type']]).toEqual([region4, octetsType]);
    expect((await call('GET', '/pd/api/v1/region/key/a%00%ff')).text).toBe(region4);
    expect((await call('GET', '/pd/api/v1/region/key/6100FF?format=hex')).text).toBe(region4);
    expect((await call('GET', '/pd/api/v1/region/key/%6d')).text).toContain('"id":7,"start_key":"6D","end_key":""');
    expect((await call('GET', '/pd/api/v1/regions/key?key=a&end_key=b')).text).toBe(
      `{"count":1,"regions":[${region4}]}`,
    );
    expect((await call('GET', '/pd/api/v1/regions/key?key=&limit=1')).text).toBe(`{"count":1,"regions":[${region4}]}`);
    expect((await call('GET', '/pd/api/v1/regions?limit=1')).text).toContain('{"count":2,');
    expect((await call('GET', '/pd/api/v1/regions/store/2')).text).toContain('{"count":2,');
    expect((await call('GET', '/pd/api/v1/regions/store/9')).text).toBe('{"count":0,"regions":[]}');
  });

  test('down, pending and non-voting peers are shown', async () => {
    const { state, call } = pd();
    const learner = { ...peer(6n, 2n), role: 1 as const };
    const change = { downPeers: [learner], pendingPeers: [learner], approximateSize: 5n << 20n };
    state.regionHeartbeat(
      report(region({ id: 4n, end: key(0x6d), confVer: 2n, peers: [peer(5n, 1n), learner] }), change),
    );
    const { text } = await call('GET', '/pd/api/v1/region/id/4');
    const shown = '{"role_name":"Learner","id":6,"store_id":2,"role":1,"is_learner":true}';
    expect(text).toContain(`"down_peers":[{"peer":${shown},"down_seconds":0}],"pending_peers":[${shown}]`);
    expect(text).toContain('"approximate_size":5');
  });

  test('a silent store is disconnected after 20 s and down after 30 min', async () => {
    const { call, pass } = pd();
    const state = async () => /"state_name": "(\w+)"/.exec((await call('GET', '/pd/api/v1/store/2')).text)?.[1];
    const states = [await state()];
    for (const ms of [20_000, 1, 30 * 60_000]) {
      pass(ms);
      states.push(await state());
    }
    expect(states).toEqual(['Up', 'Up', 'Disconnected', 'Down']);
  });

  test('stores are filtered by state', async () => {
    const { call } = pd();
    expect((await call('GET', '/pd/api/v1/stores')).text).toContain('"count": 2');
    expect((await call('GET', '/pd/api/v1/stores?state=0&state=1')).text).toContain('"count": 2');
    sameJson((await call('GET', '/pd/api/v1/stores?state=2')).text, '{"count":0,"stores":[]}');
  });

  test('min-resolved-ts by scope: returns what stores reported, and 2^64 - 1 for stores that lead no region', async () => {
    const { call, state } = pd();
    const ts = (text: string, name: string) => BigInt(new RegExp(`"${name}": (\\d+)`).exec(text)?.[1] ?? '-1');
    const get = async (rest = '') => (await call('GET', `/pd/api/v1/min-resolved-ts${rest}`)).text;
    const unknown = 2n ** 64n - 1n;
    expect(new Set(state.regions.all().map(({ leader }) => leader?.storeId))).toEqual(new Set([1n]));
    // A store that has not reported counts as 0, for the whole cluster too.
    expect(await get()).toBe(
      '{\n  "is_real_time": true,\n  "min_resolved_ts": 0,\n  "persist_interval": "1s",\n  "stores_min_resolved_ts": null\n}\n',
    );
    state.resolved.report(1n, 100n);
    state.resolved.report(2n, 90n);
    const cluster = await get('?scope=cluster');
    expect(['min_resolved_ts', '1', '2'].map((name) => ts(cluster, name))).toEqual([100n, 100n, unknown]);
    const some = await get('?scope=1,99');
    expect(['min_resolved_ts', '1', '99'].map((name) => ts(some, name))).toEqual([100n, 100n, unknown]);
    expect(await get('/1')).toContain('"stores_min_resolved_ts": null');
    expect([ts(await get('/1'), 'min_resolved_ts'), ts(await get('/99'), 'min_resolved_ts')]).toEqual([100n, unknown]);
    // The cluster's value never decreases.
    state.resolved.report(1n, 50n);
    expect([ts(await get(), 'min_resolved_ts'), ts(await get('/1'), 'min_resolved_ts')]).toEqual([100n, 50n]);
  });

  test("etcd's routes at the root", async () => {
    const { call, state } = pd();
    expect((await call('GET', '/version')).text).toBe('{"etcdserver":"3.5.15","etcdcluster":"3.5.0"}');
    expect((await call('GET', '/health')).text).toBe('{"health":"true","reason":""}');
    expect((await call('GET', '/metrics')).text).toContain('\npd_cluster_regions 2\n');
    state.meta.put(Buffer.from('k'), Buffer.from('v'));
    const { text } = await call('POST', '/v3/kv/range', { body: '{"key":"aw=="}' });
    expect(text).toContain(
      '"kvs":[{"key":"aw==","create_revision":"3","mod_revision":"3","version":"1","value":"dg=="}],"count":"1"',
    );
    expect((await call('POST', '/v3/kv/range', { body: 'x' })).status).toBe(400);
  });
});

describe('keyspaces', () => {
  test('are created, looked up, listed in pages and updated', async () => {
    const { call } = pd();
    const body = '{"name":"ks1","config":{"gc_management_type":"keyspace_level"}}';
    const made = await call('POST', '/pd/api/v2/keyspaces', { body });
    expect([made.status, made.headers?.['Content-Type']]).toEqual([200, v2Type]);
    expect(made.text).toBe(
      '{\n    "id": 1,\n    "name": "ks1",\n    "state": "ENABLED",\n    "created_at": 1795256516,\n    "state_changed_at": 1795256516,\n    "config": {\n        "gc_management_type": "keyspace_level"\n    }\n}',
    );
    expect((await call('GET', '/pd/api/v2/keyspaces/ks1')).text).toBe(made.text);
    expect((await call('GET', '/pd/api/v2/keyspaces/id/1')).text).toBe(made.text);
    const page = (await call('GET', '/pd/api/v2/keyspaces?limit=1')).text;
    expect(page).toContain('"next_page_token": "1"');
    expect(page).toContain('"name": "DEFAULT"');
    const next = (await call('GET', '/pd/api/v2/keyspaces?limit=1&page_token=1')).text;
    expect(next).toContain('"name": "ks1"');
    expect(next).toContain('"next_page_token": ""');
    expect((await call('PUT', '/pd/api/v2/keyspaces/ks1/state', { body: '{"state":"disabled"}' })).text).toContain(
      '"state": "DISABLED"',
    );
    const patched = await call('PATCH', '/pd/api/v2/keyspaces/ks1/config', {
      body: '{"config":{"a":"b","gc_management_type":null}}',
    });
    expect(patched.text).toContain('"config": {\n        "a": "b"\n    }');
  });
});

describe('errors', () => {
  const json = (text: string) => `${JSON.stringify(text)}\n`;
  test.each([
    ['GET', '/pd/api/v1/store/99', '', 404, v1Type, json('[PD:core:ErrStoreNotFound]store 99 not found')],
    ['GET', '/pd/api/v1/store/0', '', 404, v1Type, json('[PD:core:ErrStoreNotFound]store 0 not found')],
    ['GET', '/pd/api/v1/region/id/9999', '', 404, v1Type, json('[PD:region:ErrRegionNotFound]region 9999 not found')],
    ['GET', '/pd/api/v1/region/id/x', '', 400, v1Type, json('strconv.ParseUint: parsing "x": invalid syntax')],
    ['GET', '/pd/api/v1/region/key/zz?format=hex', '', 400, v1Type, json("encoding/hex: invalid byte: U+007A 'z'")],
    ['GET', '/pd/api/v1/region/key/abc?format=hex', '', 400, v1Type, json('encoding/hex: odd length hex string')],
    ['GET', '/pd/api/v1/stores?state=x', '', 500, v1Type, json('strconv.Atoi: parsing "x": invalid syntax')],
    [
      'GET',
      '/pd/api/v1/min-resolved-ts?scope=x',
      '',
      400,
      v1Type,
      json('strconv.ParseUint: parsing "x": invalid syntax'),
    ],
    ['DELETE', '/pd/api/v1/gc/safepoint/nobody', '', 200, v1Type, json('Delete service GC safepoint successfully.')],
    [
      'GET',
      '/pd/api/v2/keyspaces/nobody',
      '',
      500,
      v2Type,
      '"[PD:keyspace:ErrKeyspaceNotFound]keyspace does not exist"',
    ],
    ['GET', '/pd/api/v2/keyspaces/id/9', '', 500, v2Type, '"[PD:keyspace:ErrKeyspaceNotFound]keyspace does not exist"'],
    [
      'POST',
      '/pd/api/v2/keyspaces',
      '{"name":"bad name!"}',
      500,
      v2Type,
      '"illegal keyspace name bad name!, should contain only alphanumerical and underline"',
    ],
    ['POST', '/pd/api/v2/keyspaces', '{', 400, plainType, '"[PD:gin:ErrBindJSON]unexpected EOF: unexpected EOF"'],
    ['POST', '/pd/api/v2/keyspaces', '', 400, plainType, '"[PD:gin:ErrBindJSON]EOF: EOF"'],
    [
      'PUT',
      '/pd/api/v2/keyspaces/DEFAULT/state',
      '{"state":"DISABLED"}',
      500,
      v2Type,
      `"[PD:keyspace:ErrModifyDefaultKeyspace]cannot modify default keyspace's state"`,
    ],
    ['PUT', '/pd/api/v2/keyspaces/DEFAULT/state', '{"state":"ASLEEP"}', 400, v2Type, '{}'],
    [
      'GET',
      '/pd/api/v2/keyspaces/DEFAULT?force_refresh_group_id=true',
      '',
      500,
      v2Type,
      '"keyspace group manager is not initialized"',
    ],
    ['GET', '/pd/api/v1/nothing', '', 404, plainType, '404 page not found\n'],
    ['GET', '/', '', 404, plainType, '404 page not found\n'],
    ['DELETE', '/pd/api/v1/members', '', 405, undefined, ''],
    ['GET', '/pd/api/v1/ping', '', 200, undefined, ''],
    ['GET', '/pd/api/v2/ready', '', 200, undefined, ''],
  ])('%s %s %s', async (method, url, body, status, type, text) => {
    const response = await pd().call(method, url, { body });
    expect([response.status, response.headers?.['Content-Type'], response.text]).toEqual([status, type, text]);
  });

  test('a malformed store id has a separate error format', async () => {
    const { status, headers, text } = await pd().call('GET', '/pd/api/v1/store/abc');
    expect([status, headers?.['Tidb-Error-Code']]).toEqual([400, 'input']);
    sameJson(text, '{"code":"input","msg":"strconv.ParseUint: parsing \\"abc\\": invalid syntax","data":{}}');
  });

  test.each(['/pd/api/v1/stores', '/pd/api/v1/regions', '/pd/api/v1/min-resolved-ts', '/pd/api/v1/store/1'])(
    'before bootstrap, %s reports that the cluster is not bootstrapped',
    async (url) => {
      const { status, text } = await pd({ empty: true }).call('GET', url);
      expect([status, text]).toEqual([
        500,
        '"[PD:cluster:ErrNotBootstrapped]TiKV cluster not bootstrapped, please start TiKV first"\n',
      ]);
    },
  );
});

describe('followers', () => {
  test('respond on behalf of the leader', async () => {
    const { call } = pd();
    expect((await call('GET', '/pd/api/v1/region/id/4', { member: 1 })).text).toBe(region4);
  });

  test('wait three seconds for a leader and then fail, but serve local routes immediately', async () => {
    const { call, state, clock } = pd();
    state.members.setLeaderless(true);
    expect((await call('GET', '/pd/api/v1/health')).status).toBe(200);
    expect((await call('GET', '/pd/api/v1/stores', { headers: { 'pd-allow-follower-handle': 'true' } })).status).toBe(
      200,
    );
    const failing = call('GET', '/pd/api/v1/stores');
    await clock.advance(3100);
    expect(await failing).toMatchObject({
      status: 503,
      text: '[PD:apiutil:ErrRedirectNoLeader]redirect finds no leader\n',
    });
    const served = call('GET', '/pd/api/v1/stores');
    await clock.advance(1000);
    state.members.setLeaderless(false);
    await clock.advance(100);
    expect((await served).status).toBe(200);
  });
});
