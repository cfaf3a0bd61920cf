import { HttpQuery, matchRoute } from '@tikv-client/transport';
import type { Clock } from '@tikv-client/runtime';
import type { HttpHandler, HttpRequest, HttpResponse } from '@tikv-client/transport';
import { checkerRoutes } from './checkers-api.js';
import { etcdRoutes } from './etcd-gateway.js';
import { empty, plain, v1 } from './http-response.js';
import { keyspaceRoutes } from './keyspaces-api.js';
import { memberRoutes } from './members-api.js';
import { regionRoutes } from './regions-api.js';
import type { Route } from './route-table.js';
import { storeRoutes } from './stores-api.js';
import { timestampRoutes } from './timestamps-api.js';
import type { MemberContext } from '../service/member-context.js';
import type { PdState } from '../state/pd-state.js';

const commonRoutes: readonly Route[] = [
  ...memberRoutes,
  ...storeRoutes,
  ...regionRoutes,
  ...checkerRoutes,
  ...timestampRoutes,
  ...etcdRoutes,
];

/** How long a request waits for PD to have a leader before it fails, and how often it checks. */
const leaderWaitMs = 3000;
const leaderPollMs = 50;
/** PD's `wait-region-split-timeout`. */
const splitWaitMs = 30_000;

type HttpApiContext = Pick<MemberContext, 'state' | 'member' | 'clock' | 'operator'>;

/**
 * PD's HTTP API on one member. A real follower forwards requests to the leader. Here all members share one state, so a
 * follower responds directly.
 */
export function createHttpApi({ state, member, clock, operator }: HttpApiContext): HttpHandler {
  const splitAt = async (boundaries: readonly Uint8Array[]): Promise<void> => {
    await operator.splitRegions(boundaries, { deadline: clock.monotonic() + splitWaitMs });
  };
  const routes = state.release.managesKeyspaces ? [...commonRoutes, ...keyspaceRoutes] : commonRoutes;
  return async (request) => {
    const [path = '', ...rest] = request.url.split('?');
    const found = matchRoute(routes, path);
    if (found === undefined) {
      return plain(404, '404 page not found\n');
    }
    const { route, params } = found;
    const endpoint = route.methods[request.method];
    if (endpoint === undefined) {
      return request.method === 'OPTIONS' ? v1(200, null) : empty(405);
    }
    if (route.local !== true && !allowsFollower(request) && !(await leaderAppears(state, clock, request.signal))) {
      return plain(503, '[PD:apiutil:ErrRedirectNoLeader]redirect finds no leader\n');
    }
    if (route.needsCluster === true && !state.bootstrapped) {
      return notBootstrapped();
    }
    return endpoint({ state, member, splitAt, request, params, query: new HttpQuery(rest.join('?')) });
  };
}

function notBootstrapped(): HttpResponse {
  return v1(500, '[PD:cluster:ErrNotBootstrapped]TiKV cluster not bootstrapped, please start TiKV first');
}

function allowsFollower(request: HttpRequest): boolean {
  return (request.headers['pd-allow-follower-handle'] ?? '') !== '';
}

async function leaderAppears(state: PdState, clock: Clock, signal: AbortSignal): Promise<boolean> {
  const giveUpAt = clock.monotonic() + leaderWaitMs;
  while (state.members.leader === undefined) {
    if (clock.monotonic() >= giveUpAt) {
      return false;
    }
    await clock.sleep(leaderPollMs, signal);
  }
  return true;
}
