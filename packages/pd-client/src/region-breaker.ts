import { ConfigError, checkConfigNames, describeValue } from '@tikv-client/errors';

/** Options of the circuit breaker that pauses region lookups so that an overloaded PD can recover. */
export interface RegionBreakerOptions {
  /** Percentage of failed lookups (unreachable, timed out or rate-limited) at which the breaker opens. 1 to 100. */
  readonly failurePercent: number;
  /** Length of the window in which failures are counted. At least 100. @default 10,000 */
  readonly windowMs?: number | undefined;
  /** Minimum number of lookups in a window before the breaker can open. At least 1. @default 100 */
  readonly leastCalls?: number | undefined;
  /** How long the breaker stays open before it sends probes. At least 1. @default 10,000 */
  readonly pauseMs?: number | undefined;
  /** Consecutive successful probes that close the breaker. At least 1. @default 1 */
  readonly probes?: number | undefined;
}

/** `RegionBreakerOptions` with the defaults filled in. */
export type BreakerSettings = { readonly [K in keyof RegionBreakerOptions]-?: number };

/** client-go's defaults. `failurePercent` has no default here, because client-go's default disables the breaker. */
const defaults = { windowMs: 10_000, leastCalls: 100, pauseMs: 10_000, probes: 1 } as const;
const minimums: BreakerSettings = { failurePercent: 1, windowMs: 100, leastCalls: 1, pauseMs: 1, probes: 1 };

/** Fills in the defaults. Throws `ConfigError` that names the field. */
export function resolveBreaker(field: string, options: unknown): BreakerSettings {
  if (typeof options !== 'object' || options === null) {
    throw new ConfigError(field, `must be an object, got ${describeValue(options)}`);
  }
  checkConfigNames(options, minimums, { prefix: `${field}.` });
  const values: Record<string, unknown> = { ...defaults };
  for (const [name, value] of Object.entries(options)) if (value !== undefined) values[name] = value;
  for (const [name, from] of Object.entries(minimums)) {
    const value = values[name];
    const to = name === 'failurePercent' ? 100 : Number.MAX_SAFE_INTEGER;
    if (typeof value !== 'number' || !(value >= from && value <= to)) {
      throw new ConfigError(`${field}.${name}`, `must be a number from ${from} to ${to}, got ${describeValue(value)}`);
    }
  }
  return values as unknown as BreakerSettings;
}

/** The result of a lookup. `unknown` means that the caller gave up first, which reveals nothing about PD. */
export type LookupResult = 'answered' | 'failed' | 'unknown';

/** A state of the breaker: `closed` admits lookups, `open` pauses them, and `trying` (half-open) admits probes. */
interface Phase {
  readonly kind: 'closed' | 'open' | 'trying';
  readonly until: number;
  succeeded: number;
  failed: number;
  /** Lookups in flight. */
  inFlight: number;
}

/** Permission to send one lookup. */
export interface Admission {
  /** Call it exactly once, whatever the result. */
  readonly ended: (result: LookupResult) => void;
}

/** A circuit breaker for lookups. It is pure: callers pass the time in milliseconds. */
export class Breaker {
  readonly #settings: BreakerSettings;
  #phase: Phase;

  constructor(settings: BreakerSettings, now: number) {
    this.#settings = settings;
    this.#phase = phase('closed', now + settings.windowMs);
  }

  /** Admits a lookup, or returns `undefined` if it must wait. */
  admit(now: number): Admission | undefined {
    this.#phase = this.#next(now);
    const current = this.#phase;
    if (current.kind === 'open') return undefined;
    if (current.kind === 'trying' && current.inFlight + current.succeeded >= this.#settings.probes) return undefined;
    current.inFlight += 1;
    return {
      ended: (result) => {
        current.inFlight -= 1;
        if (result === 'answered') current.succeeded += 1;
        if (result === 'failed') current.failed += 1;
      },
    };
  }

  /** When the breaker stops being open, or `undefined` if it is not open. */
  get heldBackUntil(): number | undefined {
    return this.#phase.kind === 'open' ? this.#phase.until : undefined;
  }

  #next(now: number): Phase {
    const { windowMs, pauseMs, leastCalls, failurePercent, probes } = this.#settings;
    const { kind, until, succeeded, failed } = this.#phase;
    switch (kind) {
      case 'closed': {
        if (now < until) return this.#phase;
        const calls = succeeded + failed;
        const isOverloaded = calls >= leastCalls && failed * 100 >= calls * failurePercent;
        return isOverloaded ? phase('open', now + pauseMs) : phase('closed', now + windowMs);
      }
      case 'open':
        return now < until ? this.#phase : phase('trying', Infinity);
      case 'trying':
        if (failed > 0) return phase('open', now + pauseMs);
        return succeeded >= probes ? phase('closed', now + windowMs) : this.#phase;
    }
  }
}

function phase(kind: Phase['kind'], until: number): Phase {
  return { kind, until, succeeded: 0, failed: 0, inFlight: 0 };
}
