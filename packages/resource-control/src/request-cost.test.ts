import { commands, kvrpcpb } from '@tikv-client/kvproto';
import type { AnyCommand, Command } from '@tikv-client/kvproto';
import type { RpcCall } from '@tikv-client/region-request';
import { describe, expect, test } from 'vitest';
import { costAfter, costBefore, unitsOf, defaultCosts } from './request-cost.js';

function call<Req>(command: Command<Req, never>, request: unknown, replicas = 1): RpcCall {
  const target = { storeId: 1n, address: 's:1', regionId: 2n, replicas };
  return { target, command: command as unknown as RpcCall['command'], request, attempt: 1 };
}

const bytes = (text: string): Uint8Array => Buffer.from(text);

describe('client-go: internal/resourcecontrol/resource_control_test.go', () => {
  test('TestMakeRequestInfo: reads have a base cost, and writes pay for their bytes on every replica', () => {
    const read = costBefore(call(commands.KvBatchGet as never, {}), defaultCosts);
    expect(read).toMatchObject({ kvReadRpcCount: 1, kvWriteRpcCount: 0, writeBytes: 0, wRU: 0 });
    expect(read.rRU).toBeCloseTo(0.125 + 0.35);
    const prewrite = kvrpcpb.PrewriteRequest.fromPartial({
      mutations: [{ key: bytes('foo'), value: bytes('bar') }],
      primaryLock: bytes('baz'),
    });
    const written = costBefore(call(commands.KvPrewrite as never, prewrite), defaultCosts);
    expect(written).toMatchObject({ kvReadRpcCount: 0, kvWriteRpcCount: 1, writeBytes: 9, rRU: 0 });
    expect(written.wRU).toBeCloseTo(1.7 + 9 / 1024);
    expect(costBefore(call(commands.KvPrewrite as never, prewrite, 3), defaultCosts).wRU).toBeCloseTo(3 * written.wRU);
    const commit = kvrpcpb.CommitRequest.fromPartial({ keys: [bytes('qux')] });
    expect(costBefore(call(commands.KvCommit as never, commit), defaultCosts).writeBytes).toBe(3);
  });

  test('TestResponseInfoReadBytes: uses the bytes that the store reports, or else the size of the response', () => {
    const execDetailsV2 = kvrpcpb.ExecDetailsV2.fromPartial({
      scanDetailV2: { totalVersionsSize: 100n, processedVersionsSize: 80n },
      timeDetailV2: { processWallTimeNs: 3_000_000n },
    });
    const read = costAfter(call(commands.KvGet as never, {}), { execDetailsV2 }, defaultCosts);
    expect(read).toMatchObject({ readBytes: 80, totalCpuTimeMs: 3 });
    expect(unitsOf(read)).toBeCloseTo(80 / 65_536 + 1);
    const pairs = [{ key: bytes('a'), value: bytes('12345678') }];
    expect(costAfter(call(commands.KvScan as never, {}), { pairs }, defaultCosts).readBytes).toBe(9);
    expect(unitsOf(costAfter(call(commands.KvPrewrite as never, {}), { execDetailsV2 }, defaultCosts))).toBe(0);
  });
});

describe('every payload is metered', () => {
  const key = bytes('key');
  const value = new Uint8Array(1000);
  const pairs = [{ key, value }];
  const requestFields = { key, value, keys: [key], pairs, mutations: pairs };
  const responseFields = { value, previousValue: value, values: [value], pairs, kvs: pairs, data: value };
  const all = Object.values<AnyCommand>(commands);

  /** Sets each of `fields` that exists in `empty`. Returns the message and the names of the fields that were set. */
  function filled(empty: object, fields: Record<string, unknown>): { message: object; names: string[] } {
    const names = Object.keys(fields).filter((name) => name in empty);
    return { message: { ...empty, ...Object.fromEntries(names.map((name) => [name, fields[name]])) }, names };
  }

  const writes = all
    .filter(({ access }) => access === 'write')
    .map((command) => ({ command, ...filled(command.request.decode(new Uint8Array(0)), requestFields) }))
    .filter(({ names }) => names.length > 0);
  test.each(writes)('$command.name pays for the bytes of $names', ({ command, message, names }) => {
    const hasValue = names.some((name) => !name.startsWith('key'));
    const { writeBytes, wRU } = costBefore(call(command as never, message, 3), defaultCosts);
    expect(writeBytes).toBe(key.length + (hasValue ? value.length : 0));
    expect(wRU).toBeCloseTo(3 * (1.7 + writeBytes / 1024));
  });

  const reads = all
    // GetTiFlashSystemTable does not read its data from a region.
    .filter(({ name }) => name !== 'GetTiFlashSystemTable')
    .map((command) => ({ command, ...filled(command.response.decode(new Uint8Array(0)), responseFields) }))
    .filter(({ names }) => names.length > 0);
  test.each(reads)('$command.name pays for the bytes of the returned $names', ({ command, message }) => {
    const { readBytes, rRU } = costAfter(call(command as never, {}), message, defaultCosts);
    expect(readBytes).toBeGreaterThanOrEqual(value.length);
    expect(rRU).toBeCloseTo(readBytes / 65_536);
  });

  test('a checksum pays for the bytes that it covers', () => {
    const response = kvrpcpb.RawChecksumResponse.fromPartial({ totalBytes: 1n << 20n });
    expect(costAfter(call(commands.RawChecksum as never, {}), response, defaultCosts).rRU).toBe(16);
  });
});
