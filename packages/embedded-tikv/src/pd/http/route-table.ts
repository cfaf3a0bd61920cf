import type { HttpQuery, HttpRequest, HttpResponse, RoutePath } from '@tikv-client/transport';
import type { PdMember } from '../state/members.js';
import type { PdState } from '../state/pd-state.js';

/** The inputs of an endpoint. */
export interface HttpCall {
  readonly state: PdState;
  /** The member that received the request. */
  readonly member: PdMember;
  /** Splits regions at these keys. Resolves when that has finished or timed out. */
  readonly splitAt: (boundaries: readonly Uint8Array[]) => Promise<void>;
  readonly request: HttpRequest;
  /** Values of the `{name}` parts of the path, still percent-encoded. */
  readonly params: Readonly<Record<string, string>>;
  readonly query: HttpQuery;
}

export type Endpoint = (call: HttpCall) => HttpResponse | Promise<HttpResponse>;

/** One row of the route table: a path, and an endpoint for each HTTP method that it accepts. */
export interface Route extends RoutePath {
  readonly methods: Readonly<Record<string, Endpoint>>;
  /** Any member serves the route, even without a leader. */
  readonly local?: boolean | undefined;
  /** The route fails until the cluster is bootstrapped. */
  readonly needsCluster?: boolean | undefined;
}
