import { parseFlagsOf } from '@tikv-client/etcd-server/internal/cli';
import { expect, test } from 'vitest';
import { flagTable } from './flags.js';
import { serverConfig } from './server-config.js';

const configOf = (...args: string[]) => serverConfig(parseFlagsOf(flagTable, args, {}));

test('0 selects the default or lifts the limit where it does in etcd', () => {
  const { member } = configOf(
    '--watch-progress-notify-interval=0',
    '--auth-token-ttl=0',
    '--warning-apply-duration=0',
    '--max-concurrent-streams=0',
  );
  expect(member).toMatchObject({
    maxConcurrentStreams: 2 ** 31 - 1,
    node: { warningApplyMs: 100 },
    services: { watchProgressNotifyIntervalMs: undefined, authTokenTtlMs: undefined },
  });
});

test('values beyond what the listeners accept become the nearest that they do', () => {
  const { keepalive, member, warnings } = configOf(
    '--grpc-keepalive-interval=1ns',
    '--grpc-keepalive-timeout=1h',
    '--max-request-bytes=9223372036854775807',
  );
  expect(keepalive).toEqual({ keepaliveTimeMs: 10, keepaliveTimeoutMs: 600_000 });
  expect(member.services?.maxRequestBytes).toBe(2 ** 31 - 1);
  expect(warnings).toEqual([expect.stringContaining('using 10ms'), expect.stringContaining('using 600000ms')]);
});

test('the limits of reads come from the flag, and those of memory from the process', () => {
  const { services } = configOf('--max-read-bytes=4096').member;
  expect(services?.maxReadBytes).toBe(4096);
  expect(services?.heapLimitBytes).toBeLessThan(Infinity);
  expect(() => configOf('--max-read-bytes=1')).toThrow('--max-read-bytes must be from 1024');
});
