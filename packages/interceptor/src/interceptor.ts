/** Sends a request and resolves to its response. */
export type Next<Req, Res> = (request: Req) => Promise<Res>;

/** A layer around a request function. It can observe, change, retry or fail a request, or respond itself. */
export interface Interceptor<Req, Res> {
  /** Identifies the layer. In a chain, a later interceptor replaces an earlier one of the same name. */
  readonly name: string;
  intercept(request: Req, next: Next<Req, Res>): Promise<Res>;
}

/** An interceptor that combines several others. The first is outermost. */
export interface InterceptorChain<Req, Res> extends Interceptor<Req, Res> {
  /** The members, outermost first, with nested chains flattened. */
  readonly interceptors: readonly Interceptor<Req, Res>[];
  /** Wraps `next` in the chain once, which is cheaper than calling `intercept` for each of many requests. */
  wrap(next: Next<Req, Res>): Next<Req, Res>;
}

/**
 * Chains interceptors, and skips `undefined` arguments. If several have the same name, only the last is kept, at its
 * position. Those without a name are all kept.
 */
export function chain<Req, Res>(...parts: readonly (Interceptor<Req, Res> | undefined)[]): InterceptorChain<Req, Res> {
  const byName = new Map<string | symbol, Interceptor<Req, Res>>();
  for (const part of parts) {
    if (part === undefined) continue;
    for (const interceptor of isChain(part) ? part.interceptors : [part]) {
      const name = interceptor.name || Symbol();
      // Delete first, because a `Map` keeps the original position of a key that is set again.
      byName.delete(name);
      byName.set(name, interceptor);
    }
  }
  const interceptors = Object.freeze([...byName.values()]);
  const wrap = (next: Next<Req, Res>): Next<Req, Res> =>
    interceptors.reduceRight<Next<Req, Res>>((inner, one) => (request) => one.intercept(request, inner), next);
  return { name: 'interceptor-chain', interceptors, wrap, intercept: (request, next) => wrap(next)(request) };
}

function isChain<Req, Res>(interceptor: Interceptor<Req, Res>): interceptor is InterceptorChain<Req, Res> {
  return 'interceptors' in interceptor && 'wrap' in interceptor;
}
