import type { Clock } from './clock.js';
import type { LogFields, Logger } from './logger.js';

/** The limit for lines with the same message and cause: `burst` lines at once, then one per interval. */
const perCause = { burst: 5, intervalMs: 10_000 };
/** The limit for lines with the same message, whatever their cause. */
const perMessage = { burst: 50, intervalMs: 1_000 };
/** The maximum number of tracked messages, and of tracked causes. The least recently seen one is evicted. */
const maxTracked = 256;
/** The keys of token buckets are truncated to this many characters, because fields can come from the network. */
const maxKeyLength = 512;

interface Bucket {
  tokens: number;
  filledAt: number;
  suppressed: number;
}

/**
 * Wraps a logger for failures that can repeat many times a second, such as rejected connections.
 *
 * The cause of a line is its string and `Error` fields, without port numbers. Each cause is logged five times and
 * then once every 10 s. Each message is logged 50 times and then once a second. The next line that is logged counts
 * the dropped lines of its message in the field `suppressed`. Debug lines are not limited.
 */
export function rateLimitedLogger(logger: Logger, clock: Pick<Clock, 'monotonic'>): Logger {
  const messages = new Buckets(perMessage);
  const causes = new Buckets(perCause);
  const limited =
    (level: 'info' | 'warn' | 'error') =>
    (message: string, fields?: LogFields): void => {
      const now = clock.monotonic();
      const ofMessage = messages.get(message, now);
      const ofCause = causes.get(`${message} ${causeOf(fields)}`, now);
      if (ofMessage.tokens < 1 || ofCause.tokens < 1) {
        ofMessage.suppressed += 1;
        return;
      }
      const { suppressed } = ofMessage;
      ofMessage.suppressed = 0;
      ofMessage.tokens -= 1;
      ofCause.tokens -= 1;
      logger[level](message, suppressed === 0 ? fields : { ...fields, suppressed });
    };
  return {
    debug: (message, fields) => logger.debug(message, fields),
    info: limited('info'),
    warn: limited('warn'),
    error: limited('error'),
  };
}

/** Token buckets by key, in the order of their last use. */
class Buckets {
  readonly #rate: typeof perCause;
  readonly #buckets = new Map<string, Bucket>();

  constructor(rate: typeof perCause) {
    this.#rate = rate;
  }

  get(text: string, now: number): Bucket {
    const { burst, intervalMs } = this.#rate;
    // Splitting copies the characters. A slice would keep the whole text in memory.
    const key = text.length > maxKeyLength ? text.split('', maxKeyLength).join('') : text;
    const bucket = this.#buckets.get(key) ?? { tokens: burst, filledAt: now, suppressed: 0 };
    bucket.tokens = Math.min(burst, bucket.tokens + (now - bucket.filledAt) / intervalMs);
    bucket.filledAt = now;
    this.#buckets.delete(key);
    this.#buckets.set(key, bucket);
    if (this.#buckets.size > maxTracked) this.#buckets.delete(this.#buckets.keys().next().value!);
    return bucket;
  }
}

function causeOf(fields: LogFields = {}): string {
  return Object.values(fields)
    .map((value) => (value instanceof Error ? value.message : value))
    .filter((value) => typeof value === 'string')
    .map((value) => value.replace(/:\d{1,5}$/, ''))
    .join(' ');
}
