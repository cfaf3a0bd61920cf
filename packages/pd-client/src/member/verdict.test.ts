import { StatusCode } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { classifyStatus } from './verdict.js';

const judge = (message: string) => classifyStatus({ code: StatusCode.UNKNOWN, message }, 'pd:2379', 1n);

test.each([
  ['resource group not found', 'entryNotFound'],
  ['[PD:resourcemanager:ErrGroupNotExists]the web resource group does not exist', 'entryNotFound'],
  ['[PD:resourcemanager:ErrGroupNotExists]the no leader resource group does not exist', 'entryNotFound'],
  ['[PD:resourcemanager:ErrKeyspaceNotExists]the keyspace does not exist with id 7', 'entryNotFound'],
  ['[PD:resourcemanager:ErrDeleteReservedGroup]cannot delete reserved group', 'invalidValue'],
  ['only support reconfigure in same mode, maybe you should delete and create a new one', 'invalidValue'],
  ['invalid resource group priority, the value should be in [0,16]', 'invalidValue'],
  ['invalid resource group settings, RU mode should set RU settings', 'invalidValue'],
  ['region not found', 'regionNotFound'],
  ['empty region', 'regionNotFound'],
  ['[PD:region:ErrRegionNotFound]region %v not found', 'regionNotFound'],
  ['[PD:scatter:ErrEmptyRegion]empty region', 'regionNotFound'],
  ['service id of service safepoint cannot be empty', 'invalidValue'],
  ["TTL of gc_worker's service safe point must be infinity", 'invalidValue'],
  ['cannot remove service safe point of gc_worker', 'invalidValue'],
  ["don't allow update gc safe point v1.", 'invalidValue'],
  ["don't allow update service safe point v1.", 'invalidValue'],
  ['[PD:gc:ErrGCSafePointExceedsTxnSafePoint]trying to update GC safe point to a too large value', 'invalidValue'],
  ['[PD:common:ErrInvalidArgument]invalid argument for barrierID: ', 'invalidValue'],
])('the permanent error "%s" is not retried', (message, kind) => {
  expect(judge(message)).toMatchObject({ kind: 'refuse', reason: { kind } });
});

test.each([
  'server not started',
  '[PD:etcd:ErrEtcdKVPut]context deadline exceeded',
  '[PD:etcd:ErrEtcdTxnConflict]etcd transaction failed, conflicted and rolled back',
  '[PD:tso:ErrGenerateTimestamp]generate timestamp failed, timestamp in memory has been reset',
  'region 4 is not fully replicated',
])('the transient error "%s" is retried', (message) => {
  expect(judge(message).kind).toBe('retry');
});

test('a response that exceeds the receive limit is not retried, and a rate limit is', () => {
  const exhausted = (message: string) =>
    classifyStatus({ code: StatusCode.RESOURCE_EXHAUSTED, message }, 'pd:2379', 1n);
  expect(exhausted('Received message larger than max (9 vs 8)')).toMatchObject({
    kind: 'refuse',
    reason: { message: expect.stringContaining('maxReceiveBytes') },
  });
  expect(exhausted('rate limit exceeded').kind).toBe('retry');
});
