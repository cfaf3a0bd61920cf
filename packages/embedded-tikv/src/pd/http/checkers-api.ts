import { v1 } from './http-response.js';
import type { HttpCall, Route } from './route-table.js';

const names = ['learner', 'replica', 'rule', 'split', 'merge', 'joint-state', 'affinity'];

function status({ state, params }: HttpCall) {
  const name = params['name'] ?? '';
  if (!names.includes(name)) return unknown();
  return v1(200, { paused: state.now() < (state.checkersPausedUntil.get(name) ?? 0) });
}

/** Pauses a checker. The body is `{"delay": SECONDS}`, and 0 resumes it. */
function pause({ state, params, request }: HttpCall) {
  let body: unknown;
  try {
    body = JSON.parse(Buffer.from(request.body).toString());
  } catch {
    return v1(400, 'the body is not JSON');
  }
  const delay: unknown = typeof body === 'object' && body !== null && 'delay' in body ? body.delay : undefined;
  if (typeof delay !== 'number' || !Number.isSafeInteger(delay)) return v1(400, 'missing pause time');
  if (delay < 0) return v1(400, 'delay cannot be negative');
  const name = params['name'] ?? '';
  if (!names.includes(name)) return unknown();
  state.checkersPausedUntil.set(name, state.now() + delay * 1000);
  return v1(200, `${delay === 0 ? 'Resume' : 'Pause'} the checker successfully.`);
}

function unknown() {
  return v1(500, '[PD:checker:ErrCheckerNotFound]checker not found');
}

/** Routes for PD's checkers, which importers pause. No checkers run here, so a pause is only recorded. */
export const checkerRoutes: readonly Route[] = [
  { path: '/pd/api/v1/checker/{name}', methods: { GET: status, POST: pause }, needsCluster: true },
];
