import { maintenanceMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import type { Clock } from '@tikv-client/runtime';
import type { Channel, Status } from '@tikv-client/http2';
import type { EtcdCaller } from '../call/etcd-caller.js';

/**
 * Whether an etcd release responds correctly to progress requests. An unknown version does not.
 *
 * Before 3.4.25 and 3.5.8, the response can overtake events, so a watch that resumed from it would skip them
 * (etcd-io/etcd#15695). Before 3.4.31 and 3.5.13, a stream without events can stop responding (etcd-io/etcd#17566).
 */
export function hasSafeProgress(version: string): boolean {
  const match = /^3\.(\d+)\.(\d+)$/.exec(version);
  if (match === null) return false;
  const [minor, patch] = [Number(match[1]), Number(match[2])];
  return minor > 5 || (minor === 5 && patch >= 13) || (minor === 4 && patch >= 31);
}

/** A watch stream, and the connection that it runs on. */
export interface ProgressTarget {
  readonly caller: EtcdCaller;
  readonly clock: Clock;
  readonly endpoint: string;
  readonly channel: Channel;
  /** The timeout of the status request, in milliseconds. */
  readonly answerMs: number;
  /** Resolves with the ID of the member that serves the stream, or 0 if etcd's gRPC proxy serves it. */
  readonly identify: () => Promise<bigint>;
}

/**
 * Finds out whether progress may be requested on a stream. Resolves with `undefined` if a later check may succeed.
 *
 * The version counts only if it comes from the stream's own member, because a load balancer can send each call to
 * another one. etcd's gRPC proxy reports a member's version, but logs an error for each progress request, and
 * panics in 3.4.
 */
export async function supportsProgress(target: ProgressTarget): Promise<boolean | undefined> {
  const { caller, endpoint } = target;
  const token = caller.tokens.current;
  let status = await statusOf(target);
  if ('code' in status && caller.judge(status, endpoint).kind === 'authenticate') {
    try {
      await caller.tokens.renew(token);
    } catch {
      // Do not repeat a login that may have a wrong password.
      return false;
    }
    status = await statusOf(target);
  }
  if ('code' in status) return caller.judge(status, endpoint).kind === 'refuse' ? false : undefined;
  if (!hasSafeProgress(status.version)) return false;
  const memberId = await target.identify();
  if (memberId === 0n) return false;
  return memberId === status.header?.memberId ? true : undefined;
}

/** Bypasses `EtcdCaller.call`, whose retries could replace the connection that the stream runs on. */
async function statusOf(target: ProgressTarget): Promise<etcdserverpb.StatusResponse | Status> {
  const { caller, clock, channel, answerMs } = target;
  const { path, request, response } = maintenanceMethods.Status;
  const options = { deadline: clock.monotonic() + answerMs, metadata: caller.metadata(true) };
  return new Promise((resolve) => {
    channel.unary(path, request.encode({}), options, (status, bytes) => {
      try {
        resolve(status ?? response.decode(bytes as Uint8Array));
      } catch {
        resolve(response.fromPartial({}));
      }
    });
  });
}
