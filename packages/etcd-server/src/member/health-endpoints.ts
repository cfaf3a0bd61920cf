import { messageOf } from '@tikv-client/runtime/internal';
import type { Backend } from '../server/backend.js';
import type { HttpHandler, HttpRequest, HttpResponse } from '@tikv-client/transport';
import { clusterVersion } from '../server/cluster-version.js';
import { etcdVersion } from '../server/server-options.js';
import type { HealthMetrics } from './health-metrics.js';

export interface HealthEndpointsDeps {
  readonly metrics: Pick<HealthMetrics, 'recordHealth' | 'recordCheck'>;
  readonly backend: Pick<Backend, 'checkReads' | 'checkWrites' | 'linearize' | 'status' | 'store'>;
  /** False until the member has joined its cluster. */
  readonly isReady: () => boolean;
}

/** Throws or rejects with the reason why the check fails. */
type Check = (signal: AbortSignal) => void | Promise<void>;

/** Serves etcd's monitoring endpoints: `/health`, `/livez`, `/readyz`, `/version` and `/debug/vars`. */
export function healthEndpoints(deps: HealthEndpointsDeps): HttpHandler {
  const { metrics, backend, isReady } = deps;
  const { store } = backend;
  const alarmNames = (): string[] => {
    return store.state.alarms.list().map(({ alarm }) => (alarm === 1 ? 'NOSPACE' : 'CORRUPT'));
  };
  const serializableRead: Check = () => {
    const { failure } = backend.status;
    if (failure !== undefined) throw failure;
    if (!isReady()) throw new Error('the member has not joined its cluster yet');
  };
  const linearizableRead: Check = async (signal) => {
    const { stall } = backend.status;
    if (stall !== undefined) throw new Error(stall.reason);
    await backend.linearize({ signal });
    backend.checkReads?.();
    // In etcd this check needs a quorum, so operators take it to mean that writes work too.
    backend.checkWrites?.();
  };
  const liveChecks: Checks = { serializable_read: serializableRead };
  const readyChecks: Checks = {
    data_corruption: () => {
      if (alarmNames().includes('CORRUPT')) throw new Error('alarm activated: CORRUPT');
    },
    serializable_read: serializableRead,
    linearizable_read: linearizableRead,
    non_learner: () => {
      if (backend.status.isLearner) throw new Error('not supported for learner');
    },
  };

  const health = async (query: URLSearchParams, signal: AbortSignal): Promise<HttpResponse> => {
    const excluded = query.getAll('exclude');
    const alarm = alarmNames().find((name) => !excluded.includes(name));
    const isLocal = query.get('serializable') === 'true';
    let reason = alarm === undefined ? '' : `ALARM ${alarm}`;
    if (reason === '' && !isLocal && backend.status.leader === undefined) reason = 'RAFT NO LEADER';
    if (reason === '') {
      try {
        await serializableRead(signal);
        if (!isLocal) await linearizableRead(signal);
      } catch (error) {
        reason = `RANGE ERROR:${messageOf(error)}`;
      }
    }
    metrics.recordHealth(reason === '');
    // etcd sets no content type here, so Go defaults to text/plain.
    const type = { 'content-type': 'text/plain; charset=utf-8' };
    return { ...json(reason === '' ? 200 : 503, { health: String(reason === ''), reason }), headers: type };
  };

  /** The part of etcd's `/debug/vars` that is not specific to Go. */
  const raftStatus = (): HttpResponse => {
    const { appliedIndex, committedIndex, leader = 0n, memberId, term } = backend.status;
    const raftState = leader === memberId ? 'StateLeader' : 'StateFollower';
    const [id, lead] = [memberId.toString(16), leader.toString(16)];
    const [commit, applied] = [Number(committedIndex), Number(appliedIndex)];
    return json(200, { 'raft.status': { id, term: Number(term), commit, lead, raftState, applied } });
  };

  return async ({ method, url, signal }: HttpRequest): Promise<HttpResponse> => {
    // A proxy may send an absolute URL. Other targets need not parse as URLs: `//[` is simply not found.
    const local = url.replace(/^https?:\/\/[^/?]*/i, '');
    const pathname = local.split('?', 1)[0]!;
    const searchParams = new URLSearchParams(local.slice(pathname.length));
    if (pathname === '/debug/vars') return raftStatus();
    const [, endpoint, check] = pathname.split('/');
    if (!['health', 'livez', 'readyz', 'version'].includes(endpoint ?? '')) {
      return notFound;
    }
    if (method !== 'GET') return { status: 405, headers: { ...plain, allow: 'GET' }, body: 'Method Not Allowed\n' };
    switch (endpoint) {
      case 'version':
        return json(200, {
          etcdserver: etcdVersion,
          etcdcluster: clusterVersion(store),
          storage: clusterVersion(store),
        });
      case 'health':
        return health(searchParams, signal);
      default:
        return runChecks(
          endpoint === 'livez' ? liveChecks : readyChecks,
          check,
          searchParams,
          signal,
          (name, isPassed) => metrics.recordCheck(endpoint!, name, isPassed),
        );
    }
  };
}

const plain = { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' };
const notFound: HttpResponse = { status: 404, headers: plain, body: '404 page not found\n' };

type Checks = Readonly<Record<string, Check>>;

async function runChecks(
  checks: Checks,
  only: string | undefined,
  query: URLSearchParams,
  signal: AbortSignal,
  record: (name: string, isPassed: boolean) => void,
): Promise<HttpResponse> {
  const wanted = Object.entries(checks).filter(([name]) =>
    only === undefined || only === '' ? !query.getAll('exclude').includes(name) : name === only,
  );
  if (only !== undefined && only !== '' && wanted.length === 0) return notFound;
  let allPassed = true;
  const lines = await Promise.all(
    wanted.map(async ([name, check]) => {
      try {
        await check(signal);
        record(name, true);
        return `[+]${name} ok\n`;
      } catch (error) {
        allPassed = false;
        record(name, false);
        return `[-]${name} failed: ${messageOf(error)}\n`;
      }
    }),
  );
  if (!allPassed) return { status: 503, headers: plain, body: lines.join('') };
  return { status: 200, headers: plain, body: query.has('verbose') ? `${lines.join('')}ok\n` : 'ok\n' };
}

function json(status: number, value: unknown): HttpResponse {
  return { status, headers: { 'content-type': 'application/json' }, body: JSON.stringify(value) };
}
