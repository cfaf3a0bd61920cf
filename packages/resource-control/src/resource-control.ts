import { ClosedError, PdError, TikvError } from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';
import type { Admission, Permit, RpcCall, RpcInterceptor } from '@tikv-client/region-request';
import type { Clock, Logger, Random, Timer } from '@tikv-client/runtime';
import { meterOf } from './command-meters.js';
import { GroupAccount, periodMs } from './group-account.js';
import type { Grant, GroupSettings } from './group-account.js';
import { GroupLimiter } from './group-limiter.js';
import { Payment } from './payment.js';
import { Penalties } from './penalties.js';
import { costAfter, costBefore, defaultCosts } from './request-cost.js';
import type { Consumption, UnitCosts } from './request-cost.js';

/** The deadline and cancellation signal of a call. */
interface Limits {
  readonly timeoutMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Provides resource groups and their shared tokens. PD is the usual source. */
export interface ResourceGroupSource {
  /** Loads a group. Resolves to `undefined` if it does not exist. */
  get(name: string, options: Limits): Promise<GroupSettings | undefined>;
  /** Requests tokens. The result omits groups that no longer exist. */
  acquireTokens(
    requests: readonly { readonly group: string; readonly units: number; readonly used: Consumption }[],
    client: { readonly clientId: bigint; readonly periodMs: number },
    options: Limits,
  ): Promise<readonly (Grant & { readonly group: string })[]>;
  /** Loads the prices that differ from the defaults. */
  unitCosts(options: Limits): Promise<Partial<UnitCosts>>;
}

/** Dependencies of `ResourceControl`. */
export interface ResourceControlDeps {
  readonly groups: ResourceGroupSource;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** One client's usage of a resource group. */
export interface GroupUse {
  readonly readUnits: number;
  readonly writeUnits: number;
  /** Total time that requests have waited for tokens, in milliseconds. */
  readonly waitedMs: number;
  /** Whether the client wants tokens faster than it gets them. */
  readonly throttled: boolean;
}

/** Interval between checks of whether a group must request tokens, reload its settings or be evicted. */
const tickMs = 1000;
/** Interval between reloads of group settings and unit costs. */
const refreshMs = 30_000;
/** A group without requests for this long is evicted. */
const idleMs = 300_000;
/** Requests whose source contains this are never throttled, because they keep the cluster manageable. */
const unmetered = 'internal_others';

interface Group {
  readonly account: GroupAccount;
  readonly limiter: GroupLimiter;
  readonly penalties: Penalties;
  usedAt: number;
  refreshedAt: number;
}

/**
 * Rate-limits the requests of named resource groups. Each request costs request units, which PD grants to all clients
 * of the group at the group's rate. A request without units waits, unless it finishes a transaction or keeps a
 * transaction alive.
 *
 * Pass it to a requester both as its `admission` and as its outermost interceptor. As an interceptor alone it enforces
 * the same rate, but the wait then uses up the request's lock TTL and attempt timeout, and a cancelled request stays in
 * the queue until its turn.
 */
export class ResourceControl implements RpcInterceptor, Admission {
  readonly name = 'resource control';
  readonly #deps: ResourceControlDeps;
  readonly #clientId: bigint;
  readonly #groups = new Map<string, Group>();
  readonly #loading = new Map<string, Promise<Group>>();
  readonly #closing = new AbortController();
  #costs = defaultCosts;
  #costsLoaded: Promise<void> | undefined;
  #costsLoadedAt = 0;
  #timer: Timer | undefined;

  constructor(deps: ResourceControlDeps) {
    this.#deps = deps;
    this.#clientId = BigInt(deps.random.below(2 ** 32)) * 2n ** 31n + BigInt(deps.random.below(2 ** 31));
  }

  admit(call: RpcCall): Permit | undefined {
    return this.#pay(call);
  }

  async intercept(call: RpcCall, next: (call: RpcCall) => Promise<unknown>): Promise<unknown> {
    const payment = call.permit instanceof Payment ? call.permit : this.#pay(call);
    const context = contextOf(call);
    if (payment === undefined || context === undefined) return next(call);
    if (payment !== call.permit && payment.granted !== undefined) await payment.granted;
    const { storeId } = call.target;
    const paidGroup = (): Group | undefined =>
      payment.paid === undefined ? undefined : this.#groups.get(groupNameOf(context));
    let group = paidGroup();
    let response: unknown;
    try {
      const priority = group?.account.settings.priority ?? 0;
      response = await next(
        group === undefined ? call : withControl(call, context, priority, group.penalties.takePenalty(storeId)),
      );
    } catch (error) {
      if (wasNotSent(error)) payment.cancel();
      throw error;
    }
    // A request that finishes a transaction does not wait for its group to load, so the group may be known only now.
    group ??= paidGroup();
    if (group === undefined || payment.paid === undefined) return response;
    const after = costAfter(call, response, this.#costs);
    group.penalties.count(storeId, payment.paid);
    group.penalties.count(storeId, after);
    group.account.charge(after, this.#now());
    return response;
  }

  /** This client's usage, by group. */
  snapshot(): Readonly<Record<string, GroupUse>> {
    return Object.fromEntries(
      [...this.#groups].map(([name, { account, limiter }]) => {
        const { rRU: readUnits, wRU: writeUnits } = account.used;
        return [name, { readUnits, writeUnits, waitedMs: limiter.waitedMs, throttled: account.isThrottled }];
      }),
    );
  }

  /** Fails the waiting and all later requests with `ClosedError`, except those that finish a transaction. */
  close(): void {
    const error = new ClosedError('client');
    this.#closing.abort(error);
    this.#timer?.cancel();
    for (const { limiter } of this.#groups.values()) limiter.close(error);
  }

  /** Returns undefined if the request is not metered. */
  #pay(call: RpcCall): Payment | undefined {
    const context = contextOf(call);
    if (context === undefined) return undefined;
    const name = groupNameOf(context);
    if (name === '' || context.requestSource.includes(unmetered)) return undefined;
    const finishes = meterOf(call.command).role === 'finishes';
    const payment = new Payment();
    // A transaction must release its locks even if the group cannot be loaded or the client is closing.
    const fail = (error: unknown): void => (finishes ? payment.waive() : payment.deny(error));
    const submit = (group: Group): void => {
      const { signal } = this.#closing;
      if (signal.aborted) fail(signal.reason);
      else if (isBackground(context.requestSource, group.account.settings)) payment.waive();
      else {
        group.usedAt = this.#now();
        payment.submit(group.limiter, call, costBefore(call, this.#costs), group.usedAt);
      }
    };
    const known = this.#groups.get(name);
    if (known === undefined) this.#loadOnce(name).then(submit).catch(fail);
    else submit(known);
    if (!finishes) payment.hold();
    return payment;
  }

  async #loadOnce(name: string): Promise<Group> {
    this.#closing.signal.throwIfAborted();
    let loading = this.#loading.get(name);
    if (loading === undefined) {
      loading = this.#load(name).finally(() => this.#loading.delete(name));
      this.#loading.set(name, loading);
    }
    return loading;
  }

  async #load(name: string): Promise<Group> {
    this.#costsLoaded ??= this.#loadCosts();
    const [settings] = await Promise.all([this.#deps.groups.get(name, this.#limits()), this.#costsLoaded]);
    if (settings === undefined) {
      throw new PdError({ kind: 'entryNotFound', message: `the ${name} resource group does not exist` });
    }
    const now = this.#now();
    const account = new GroupAccount(settings, now);
    const limiter = new GroupLimiter(account, this.#deps.clock, () => void this.#requestTokens());
    const group = { account, limiter, penalties: new Penalties(), usedAt: now, refreshedAt: now };
    this.#groups.set(name, group);
    this.#tick();
    return group;
  }

  async #loadCosts(): Promise<void> {
    this.#costsLoadedAt = this.#now();
    try {
      this.#costs = { ...defaultCosts, ...(await this.#deps.groups.unitCosts(this.#limits())) };
    } catch (error) {
      this.#deps.logger.warn('unit costs could not be read from PD: the last known costs apply', { error });
    }
  }

  /** Sends one token request for all groups that are due. */
  async #requestTokens(): Promise<void> {
    if (this.#closing.signal.aborted) return;
    const due = [...this.#groups.values()].filter(({ account }) => account.isDue(this.#now()));
    if (due.length === 0) return;
    const requests = due.map(({ account }) => ({ group: account.settings.name, ...account.startRequest(this.#now()) }));
    try {
      const client = { clientId: this.#clientId, periodMs };
      const grants = await this.#deps.groups.acquireTokens(requests, client, this.#limits());
      for (const { account } of due) {
        account.onGrant(
          grants.find(({ group }) => group === account.settings.name),
          this.#now(),
        );
      }
    } catch (error) {
      this.#deps.logger.warn(
        'PD is not granting request units: until it does, this client uses the full rate of each group',
        { error },
      );
      for (const { account } of due) account.onRequestFailed(this.#now());
    }
    for (const { limiter } of due) limiter.serve();
    // More requests may have queued up while PD was responding.
    if (due.some(({ account }) => account.needsMore(this.#now()))) void this.#requestTokens();
  }

  /** Runs while there are groups. */
  #tick(): void {
    if (this.#timer !== undefined || this.#closing.signal.aborted) return;
    this.#timer = this.#deps.clock.setTimer(tickMs, () => {
      this.#timer = undefined;
      const now = this.#now();
      for (const [name, group] of this.#groups) {
        if (group.limiter.isIdle && now - group.usedAt >= idleMs) this.#groups.delete(name);
        else if (now - group.refreshedAt >= refreshMs) void this.#refresh(group);
      }
      if (now - this.#costsLoadedAt >= refreshMs) void this.#loadCosts();
      void this.#requestTokens();
      if (this.#groups.size > 0) this.#tick();
    });
    this.#timer.unref();
  }

  /** Reloads a group's priority and background jobs. Its rate comes with each grant. */
  async #refresh(group: Group): Promise<void> {
    group.refreshedAt = this.#now();
    const { account } = group;
    try {
      account.settings = (await this.#deps.groups.get(account.settings.name, this.#limits())) ?? account.settings;
    } catch (error) {
      this.#deps.logger.debug('could not reload a resource group', { error });
    }
  }

  #limits(): Limits {
    return { signal: this.#closing.signal, timeoutMs: periodMs };
  }

  #now(): number {
    return this.#deps.clock.monotonic();
  }
}

function contextOf({ request }: RpcCall): kvrpcpb.Context | undefined {
  return (request as { readonly context?: kvrpcpb.Context | undefined }).context;
}

function groupNameOf({ resourceControlContext }: kvrpcpb.Context): string {
  return resourceControlContext?.resourceGroupName ?? '';
}

/** Whether the attempt is refunded: its request never left the process, or the client was closed. */
function wasNotSent(error: unknown): boolean {
  if (!(error instanceof TikvError)) return false;
  return error.code === 'CLOSED' || error.code === 'STORE_LIMIT' || ('sent' in error && error.sent === false);
}

/** Whether the request is background work, which stores throttle themselves. */
function isBackground(source: string, { backgroundJobs = [] }: GroupSettings): boolean {
  return backgroundJobs.includes(source.slice(source.lastIndexOf('_') + 1));
}

/**
 * Adds the fields that stores schedule by: the group's priority, unless the caller has set one, and the penalty, which
 * is the group's recent consumption at other stores.
 */
function withControl(
  call: RpcCall,
  context: kvrpcpb.Context,
  priority: number,
  penalty: Consumption | undefined,
): RpcCall {
  const control = context.resourceControlContext;
  if (control === undefined) return call;
  const overridePriority = control.overridePriority === 0n ? BigInt(priority) : control.overridePriority;
  const resourceControlContext = { ...control, overridePriority, penalty };
  return { ...call, request: { ...(call.request as object), context: { ...context, resourceControlContext } } };
}
