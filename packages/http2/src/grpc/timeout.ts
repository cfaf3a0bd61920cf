const units: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1000, m: 1, u: 0.001, n: 0.000_001 };

/**
 * Formats milliseconds as a `grpc-timeout`, rounded up by at most 5%. Calls with the same timeout then send identical
 * headers, which HPACK encodes in one byte. The client still enforces the exact deadline.
 */
export function writeTimeout(ms: number): string {
  if (ms <= 1) return '1m';
  const step = 10 ** Math.max(0, Math.floor(Math.log10(ms / 20)));
  const rounded = Math.ceil(ms / step) * step;
  // At most eight digits.
  return rounded < 100_000_000 ? `${rounded}m` : `${Math.min(99_999_999, Math.ceil(rounded / 1000))}S`;
}

/** Parses a `grpc-timeout` to milliseconds. Returns `undefined` if it is malformed. */
export function readTimeout(text: string): number | undefined {
  const match = /^(\d{1,8})([HMSmun])$/.exec(text);
  return match === null ? undefined : Number(match[1]) * (units[match[2] ?? ''] ?? 0);
}
