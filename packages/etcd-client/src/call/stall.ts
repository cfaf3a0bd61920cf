/** The requests that one call may have in flight while all members are equally slow. */
export const maxRequests = 3;
/** The limit for each proxy that leads to a failing member, which may have received the earlier copies. */
const maxRequestsIfFailing = 5;
/** Two requests in a row reach different members of a round robin, so one bad member cannot get both. */
const copiesAtOnce = 2;

/** What the channel knows about a request that has stalled. */
export interface Stall {
  /** The time since the request was sent. */
  readonly waitedMs: number;
  /** Whether the response began before it stalled. */
  readonly hasBegun: boolean;
}

interface StallFacts extends Stall {
  readonly attemptTimeoutMs: number;
  /** Whether the call is idempotent, and names no endpoint. */
  readonly movable: boolean;
  /** Whether there are other endpoints, and the attempt has not stalled before. */
  readonly canLeave: boolean;
  /** The call's requests in flight, including copies. */
  readonly requests: number;
  /** Those of the requests that went to this attempt's endpoint. */
  readonly requestsHere: number;
}

export interface StallRemedy {
  /** Whether later calls should prefer other endpoints. */
  readonly avoid: boolean;
  /** Whether this call goes to the next endpoint as well. */
  readonly tryNext: boolean;
  /** The copies to send on the same connection, if a probe shows that it leads to several members. */
  readonly copies: number;
  /** The copies to send instead if the probe also shows that one of those members is failing. */
  readonly copiesIfFailing: number;
}

/** Decides what to do about a stalled attempt. The attempt itself always keeps running. */
export function decideStall(facts: StallFacts): StallRemedy {
  const { waitedMs, attemptTimeoutMs, movable, canLeave } = facts;
  const tryNext = movable && canLeave;
  const mayCopy = movable && !facts.hasBegun && attemptTimeoutMs !== Infinity;
  const within = (room: number): number => (mayCopy ? Math.max(0, Math.min(copiesAtOnce, room)) : 0);
  const copies = within(maxRequests - facts.requests - Number(tryNext));
  const avoid = canLeave && waitedMs >= attemptTimeoutMs;
  return { avoid, tryNext, copies, copiesIfFailing: within(maxRequestsIfFailing - facts.requestsHere) };
}
