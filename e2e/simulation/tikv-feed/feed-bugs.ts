import { cdcMethods, cdcpb, pdMethods } from '@tikv-client/kvproto';
import type { Method } from '@tikv-client/kvproto';
import type { Handlers, Listener, UnaryHandler } from '@tikv-client/transport';

type Rewrite = (handlers: Handlers) => Handlers;

const { COMMIT, COMMITTED, INITIALIZED } = cdcpb.Event_LogType;

/** Lets `change` edit each message of every store's `EventFeed`. */
function rewriteEvents(change: (message: cdcpb.ChangeDataEvent) => void): Rewrite {
  const { path, response } = cdcMethods.EventFeed;
  return (handlers) => {
    const inner = handlers.stream?.[path];
    if (inner === undefined) return handlers;
    const edited = (bytes: Uint8Array): Uint8Array => {
      const message = response.decode(bytes);
      change(message);
      return response.encode(message);
    };
    const outer: typeof inner = (stream, call) =>
      inner({ send: (bytes) => stream.send(edited(bytes)), end: (status) => stream.end(status) }, call);
    return { ...handlers, stream: { ...handlers.stream, [path]: outer } };
  };
}

/** In a region that a split has created, the first commit after each scan is lost. */
function dropCommitAfterSplit(): Rewrite {
  const newRegions = new Set<bigint>();
  const armed = new Set<string>();
  return rewriteEvents(({ events }) => {
    for (const { regionId, requestId, event } of events) {
      const [left, right] = event?.$case === 'error' ? (event.error.epochNotMatch?.currentRegions ?? []) : [];
      if (left !== undefined && right?.id === regionId) newRegions.add(left.id);
      if (event?.$case !== 'entries') continue;
      const rows = event.entries.entries;
      const registration = `${regionId}/${requestId}`;
      const at = rows.findIndex(({ type }) => type === COMMIT || type === COMMITTED);
      if (rows.at(-1)?.type === INITIALIZED) armed.add(registration);
      else if (at >= 0 && newRegions.has(regionId) && armed.delete(registration)) rows.splice(at, 1);
    }
  });
}

/** A resolved timestamp ignores locks: it is never below one that was sent before for any region. */
function resolveTooEarly(): Rewrite {
  let highest = 0n;
  return rewriteEvents(({ resolvedTs }) => {
    if (resolvedTs === undefined) return;
    if (resolvedTs.ts > highest) highest = resolvedTs.ts;
    resolvedTs.ts = highest;
  });
}

/** Clients see a safe point of 0, which has the effect of a feed that does not check it. */
function hideSafePoint(): Rewrite {
  return (handlers) => {
    const edit = <Req, Res>(
      { path, response }: Method<Req, Res>,
      change: (reply: Res) => Res,
    ): Record<string, UnaryHandler> => {
      const inner = handlers.unary?.[path];
      if (inner === undefined) return {};
      return { [path]: async (request, call) => response.encode(change(response.decode(await inner(request, call)))) };
    };
    const unary = {
      ...handlers.unary,
      ...edit(pdMethods.GetGCSafePoint, (reply) => ({ ...reply, safePoint: 0n })),
      ...edit(pdMethods.GetGCState, (reply) => ({
        ...reply,
        gcState: reply.gcState && { ...reply.gcState, gcSafePoint: 0n, txnSafePoint: 0n },
      })),
    };
    return { ...handlers, unary };
  };
}

/** Deliberate bugs between the cluster and its feeds, by the names that the command line takes. */
export const feedBugs: Readonly<Record<string, () => Rewrite>> = {
  'commit-dropped-after-split': dropCommitAfterSplit,
  'resolved-ts-too-early': resolveTooEarly,
  'gap-below-safe-point': hideSafePoint,
};

/** A listener whose servers have the named bug, if it is one of `feedBugs`. */
export function withFeedBug(listener: Listener, name: string | undefined): Listener {
  const rewrite = feedBugs[name ?? '']?.();
  return rewrite === undefined
    ? listener
    : { listen: (handlers, options) => listener.listen(rewrite(handlers), options) };
}
