import { ConfigError } from '@tikv-client/errors';
import type { Handlers, Listener } from '@tikv-client/transport';
import { describe, expect, test } from 'vitest';
import { createAdminApi, withAdmin } from './admin-api.js';
import type { AdminTarget } from './admin-target.js';

/** A fake cluster that records the calls it receives. */
function recorder() {
  const calls: unknown[][] = [];
  const noteWith =
    <T>(name: string, result: T) =>
    (...args: unknown[]): T => {
      calls.push([name, ...args]);
      return result;
    };
  const note = (name: string) => noteWith(name, undefined);
  const noteLater = (name: string) => noteWith(name, Promise.resolve());
  const target: AdminTarget = {
    splitRegion: noteWith('splitRegion', Promise.resolve([20n])),
    mergeRegions: noteLater('mergeRegions'),
    transferLeader: noteWith('transferLeader', true),
    stopStore(id) {
      if (id === 9n) {
        throw new ConfigError('storeId', 'there is no store 9');
      }
      calls.push(['stopStore', id]);
      return Promise.resolve();
    },
    startStore: noteLater('startStore'),
    restartStore: noteLater('restartStore'),
    slowStore: note('slowStore'),
    setStoreBusy: note('setStoreBusy'),
    setStoreDisk: note('setStoreDisk'),
    partitionStore: note('partitionStore'),
    healStore: note('healStore'),
    moveStoreAddress: noteWith('moveStoreAddress', Promise.resolve({ id: 2n, address: 'a:1', statusAddress: 'a:2' })),
    setPdLeaderless: note('setPdLeaderless'),
    transferPdLeader: note('transferPdLeader'),
    stopPd: noteLater('stopPd'),
    startPd: noteLater('startPd'),
    stepBackTso: note('stepBackTso'),
    freezePdHeartbeats: note('freezePdHeartbeats'),
    addFault(fault) {
      calls.push(['addFault', fault]);
      return { taken: 0, remove: () => void calls.push(['removeFault']) };
    },
    regions: () => [{ id: 2n ** 63n, startKey: Uint8Array.of(0xab), leaderStoreId: 1n, storeIds: [1n, 3n, 2n] }],
    debugSnapshot: () => ({ up: true }),
  };
  const api = createAdminApi(() => target);
  const send = async (method: string, name: string, body = '') => {
    const request = { method, url: `/embedded/v1/${name}`, headers: {}, body: Buffer.from(body) };
    const response = await api({ ...request, signal: new AbortController().signal });
    return [response.status, JSON.parse(typeof response.body === 'string' ? response.body : '')];
  };
  return { calls, send };
}

describe('admin API', () => {
  test.each([
    ['split', '{"key":"6162"}', ['splitRegion', Uint8Array.of(0x61, 0x62)], [20]],
    ['split', '{"region_id":4,"keys":["61"]}', ['splitRegion', { regionId: 4n, keys: [Uint8Array.of(0x61)] }], [20]],
    [
      'transfer-leader',
      '{"region_id":"18446744073709551615","store_id":2}',
      ['transferLeader', 2n ** 64n - 1n, 2n],
      true,
    ],
    ['stop-store', '{"store_id":1}', ['stopStore', 1n], null],
    ['start-store', '{"store_id":1}', ['startStore', 1n], null],
    ['restart-store', '{"store_id":1}', ['restartStore', 1n], null],
    ['slow-store', '{"store_id":1,"ms":50}', ['slowStore', 1n, 50], null],
    ['busy-store', '{"store_id":1,"busy":true}', ['setStoreBusy', 1n, true], null],
    ['full-disk', '{"store_id":1,"usage":"almostFull"}', ['setStoreDisk', 1n, 'almostFull'], null],
    ['partition-store', '{"store_id":1}', ['partitionStore', 1n], null],
    ['heal-store', '{"store_id":1}', ['healStore', 1n], null],
    ['move-store-address', '{"store_id":2}', ['moveStoreAddress', 2n], { id: 2, address: 'a:1', statusAddress: 'a:2' }],
    ['pd-leaderless', '{"leaderless":true}', ['setPdLeaderless', true], null],
    ['pd-transfer-leader', '', ['transferPdLeader'], null],
    ['pd-transfer-leader', '{"name":"pd-1"}', ['transferPdLeader', 'pd-1'], null],
    ['pd-stop', '{"index":1}', ['stopPd', 1], null],
    ['pd-start', '{"index":1}', ['startPd', 1], null],
    ['pd-freeze-heartbeats', '{"frozen":false}', ['freezePdHeartbeats', false], null],
    ['tso-step-back', '{"ms":1000}', ['stepBackTso', 1000], null],
  ])('%s %s', async (name, body, call, result) => {
    const { send, calls } = recorder();
    expect(await send('POST', name, body)).toEqual([200, { result }]);
    expect(calls).toEqual([call]);
  });

  test('faults are added and removed by id', async () => {
    const { send, calls } = recorder();
    const body = '{"method":"RawPut","store_id":1,"on":"reply","action":"delay","delay_ms":20,"times":2}';
    expect(await send('POST', 'add-fault', body)).toEqual([200, { result: { fault_id: 1 } }]);
    expect(await send('POST', 'remove-fault', '{"fault_id":1}')).toEqual([200, { result: { removed: true } }]);
    expect(await send('POST', 'remove-fault', '{"fault_id":1}')).toEqual([200, { result: { removed: false } }]);
    expect(calls).toEqual([
      ['addFault', { method: 'RawPut', storeId: 1n, on: 'reply', action: 'delay', delayMs: 20, times: 2 }],
      ['removeFault'],
    ]);
  });

  test.each([
    ['{"fault":"split","key":"ac"}', [['splitRegion', Uint8Array.of(0xac)]]],
    ['{"fault":"transfer-leader","key":"ac","store_id":2}', [['transferLeader', 2n ** 63n, 2n]]],
    ['{"fault":"transfer-leader","key":"ac"}', [['transferLeader', 2n ** 63n, 3n]]],
    [
      '{"fault":"stop-store","store_id":1}',
      [
        ['stopStore', 1n],
        ['startStore', 1n],
      ],
    ],
    [
      '{"fault":"partition-store","store_id":1}',
      [
        ['partitionStore', 1n],
        ['healStore', 1n],
      ],
    ],
    [
      '{"fault":"slow-store","store_id":1,"ms":5}',
      [
        ['slowStore', 1n, 5],
        ['slowStore', 1n, 0],
      ],
    ],
    ['{"fault":"move-store-address","store_id":1}', [['moveStoreAddress', 1n]]],
    [
      '{"fault":"pd-leaderless"}',
      [
        ['setPdLeaderless', true],
        ['setPdLeaderless', false],
      ],
    ],
    ['{"fault":"pd-transfer-leader","to":"pd-1"}', [['transferPdLeader', 'pd-1']]],
    [
      '{"fault":"pd-stop","index":1}',
      [
        ['stopPd', 1],
        ['startPd', 1],
      ],
    ],
    [
      '{"fault":"pd-freeze-heartbeats"}',
      [
        ['freezePdHeartbeats', true],
        ['freezePdHeartbeats', false],
      ],
    ],
    ['{"fault":"tso-step-back","ms":7}', [['stepBackTso', 7]]],
    [
      '{"fault":"rpc-error","method":"RawGet","on":"request"}',
      [['addFault', expect.objectContaining({ method: 'RawGet', on: 'request', action: 'error' })], ['removeFault']],
    ],
  ])('a catalogue fault is injected and undone: %s', async (body, expected) => {
    const { send, calls } = recorder();
    expect(await send('POST', 'add-fault', body)).toEqual([200, { result: { fault_id: 1 } }]);
    expect(await send('POST', 'remove-fault', '{"fault_id":1}')).toEqual([200, { result: { removed: true } }]);
    expect(calls).toEqual(expected);
  });

  test('regions and the snapshot can be read', async () => {
    const { send } = recorder();
    expect(await send('GET', 'regions')).toEqual([
      200,
      { result: [{ id: '9223372036854775808', startKey: 'ab', leaderStoreId: 1, storeIds: [1, 3, 2] }] },
    ]);
    expect(await send('GET', 'snapshot')).toEqual([200, { result: { up: true } }]);
  });

  test.each([
    ['POST', 'nothing', '', 404, 'nothing: unknown operation'],
    ['POST', 'constructor', '', 404, 'constructor: unknown operation'],
    ['GET', 'split', '', 405, 'split wants POST'],
    ['POST', 'regions', '', 405, 'regions wants GET'],
    ['POST', 'split', 'x', 400, 'the body is not JSON'],
    ['POST', 'split', '[]', 400, 'the body is not a JSON object'],
    ['POST', 'split', '{}', 400, 'key: must be a key in hex'],
    ['POST', 'split', '{"key":"6"}', 400, 'key: must be a key in hex'],
    ['POST', 'split', '{"region_id":1,"keys":[]}', 400, 'keys: must be a list of keys'],
    ['POST', 'stop-store', '{"store_id":-1}', 400, 'store_id: must be an id between 0 and 2^64 - 1'],
    ['POST', 'stop-store', '{"store_id":1,"now":true}', 400, 'now: no such field'],
    ['POST', 'stop-store', '{"store_id":9}', 409, 'CONFIG: storeId: there is no store 9'],
    ['POST', 'tso-step-back', '{"ms":1.5}', 400, 'ms: must be an integer of at least 0'],
    ['POST', 'pd-leaderless', '{"leaderless":"yes"}', 400, 'leaderless: must be true or false'],
    ['POST', 'add-fault', '{"method":"RawPut","on":"never","action":"drop"}', 400, 'on: must be one of request, reply'],
    ['POST', 'add-fault', '{"fault":"stop-store","store_id":1,"ms":5}', 400, 'ms: no such field'],
  ])('%s %s %s is rejected and changes nothing', async (method, name, body, status, error) => {
    const { send, calls } = recorder();
    expect(await send(method, name, body)).toEqual([status, { error }]);
    expect(calls).toEqual([]);
  });

  test('shares the ports that serve HTTP, and reports when the cluster is still starting', async () => {
    const listened: Handlers[] = [];
    const listener: Listener = {
      listen(handlers) {
        listened.push(handlers);
        return Promise.resolve({ address: 'a:1', close: () => Promise.resolve() });
      },
    };
    const shared = withAdmin(listener, () => undefined);
    await shared.listen({ http: () => ({ status: 200, body: 'own' }) }, { address: 'a:1' });
    await shared.listen({ unary: {} }, { address: 'a:2' });
    const get = (url: string) =>
      listened[0]?.http?.({
        method: 'GET',
        url,
        headers: {},
        body: new Uint8Array(0),
        signal: new AbortController().signal,
      });
    expect(await get('/embedded/v1/regions')).toMatchObject({ status: 503 });
    expect(await get('/pd/api/v1/members')).toMatchObject({ status: 200, body: 'own' });
    expect(listened[1]?.http).toBeUndefined();
  });
});
