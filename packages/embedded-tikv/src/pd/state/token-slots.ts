import type { resource_manager } from '@tikv-client/kvproto';

/** The tokens granted to one client, available immediately or spread over `trickleMs`. */
export interface TokenGrant {
  readonly tokens: number;
  /** 0 if all tokens may be spent immediately. */
  readonly trickleMs: number;
  readonly burstLimit: bigint;
}

/** A client's share of a bucket. */
interface Slot {
  /** Negative if the client has borrowed against future refills. */
  tokens: number;
  requestedAt: number;
  /** Whether the client's last request needed tokens. Only active clients share the fill rate. */
  isActive: boolean;
}

/**
 * As in PD, the first client of a bucket with a non-zero burst limit starts with this many tokens, so that it does not
 * have to wait.
 */
const openingTokens = 100_000;
/** Tokens per second by which a moderated group (burst limit -2) may exceed its fill rate. */
const moderatedExtra = 10_000;
/** A client loses its slot after this many milliseconds without a request. */
const forgetAfterMs = 600_000;

type Settings = Pick<resource_manager.TokenLimitSettings, 'fillRate' | 'burstLimit'>;

/**
 * The token bucket of a resource group, divided among clients as PD does it. Each active client gets an equal share of
 * the fill rate, can accumulate up to its share of the burst limit, and can borrow against future refills.
 */
export class TokenSlots {
  readonly #slots = new Map<bigint, Slot>();
  #settings: Settings;
  #isOpen = false;

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  /** Applies new settings, and cancels the debts that clients incurred by borrowing tokens under the old settings. */
  configure(settings: Settings): void {
    this.#settings = settings;
    for (const slot of this.#slots.values()) slot.tokens = Math.max(0, slot.tokens);
  }

  /** @param now Milliseconds. */
  request(clientId: bigint, wanted: number, periodMs: number, now: number): TokenGrant {
    const { burstLimit } = this.#settings;
    // Without a limit there is nothing to share.
    if (burstLimit === -1n) return { tokens: wanted, trickleMs: 0, burstLimit };
    this.#forget(now);
    const slot = this.#slots.get(clientId) ?? this.#open(clientId, now);
    slot.isActive = wanted > 0;
    const sharers = Math.max(1, [...this.#slots.values()].filter(({ isActive }) => isActive).length);
    const rate = (Number(this.#settings.fillRate) + (burstLimit === -2n ? moderatedExtra : 0)) / sharers;
    const maxTokens = burstLimit === -2n ? rate : Number(burstLimit) / sharers;
    if (now > slot.requestedAt) {
      const saved = slot.tokens + (rate * (now - slot.requestedAt)) / 1000;
      slot.tokens = maxTokens > 0 ? Math.min(saved, maxTokens) : saved;
      slot.requestedAt = now;
    }
    const limit = maxTokens > 0 ? BigInt(Math.floor(maxTokens)) : burstLimit;
    if (wanted <= 0) return { tokens: 0, trickleMs: 0, burstLimit: limit };
    return { ...lend(slot, wanted, rate, periodMs, maxTokens > 0 && maxTokens <= rate ? 1 : 2), burstLimit: limit };
  }

  #open(clientId: bigint, now: number): Slot {
    const tokens = this.#isOpen || this.#settings.burstLimit === 0n ? 0 : openingTokens;
    this.#isOpen = true;
    const slot = { tokens, requestedAt: now, isActive: true };
    this.#slots.set(clientId, slot);
    return slot;
  }

  #forget(now: number): void {
    for (const [id, { requestedAt }] of this.#slots) if (now - requestedAt >= forgetAfterMs) this.#slots.delete(id);
  }
}

/**
 * Grants the available tokens and borrows the rest. Borrowing starts at `speeds` times the fill rate and slows as the
 * debt grows, until the period is used up or the debt reaches its limit.
 */
function lend(
  slot: Slot,
  wanted: number,
  rate: number,
  periodMs: number,
  speeds: number,
): Omit<TokenGrant, 'burstLimit'> {
  if (slot.tokens >= wanted) {
    slot.tokens -= wanted;
    return { tokens: wanted, trickleMs: 0 };
  }
  if (rate === 0) return { tokens: 0, trickleMs: periodMs };
  const saved = Math.max(0, slot.tokens);
  let debt = Math.max(0, -slot.tokens);
  let missing = wanted - saved;
  let spentMs = 0;
  let ceiling = 0;
  for (let speed = speeds; speed > 0 && missing > 0 && spentMs < periodMs; speed -= 1) {
    const perMs = (speed * rate) / 1000;
    ceiling += perMs * periodMs;
    const borrowed = Math.max(0, Math.min(missing, ceiling - debt, perMs * (periodMs - spentMs)));
    debt += borrowed;
    missing -= borrowed;
    spentMs += borrowed / perMs;
  }
  // A client that is deep in debt still gets half the fill rate, so that it never stalls.
  const minTokens = Math.min(wanted, (rate * periodMs) / 2000);
  const tokens = Math.max(wanted - missing, minTokens);
  debt += tokens - (wanted - missing);
  slot.tokens = -debt;
  return { tokens, trickleMs: saved > 0 ? Math.min(periodMs, Math.round(spentMs)) : periodMs };
}
