// The syntax of durations and booleans in all commands.

const wholeUnitsMs = { d: 86_400_000, h: 3_600_000, m: 60_000, s: 1000, ms: 1 };
const unitsMs: Readonly<Record<string, number>> = { ...wholeUnitsMs, us: 1e-3, ns: 1e-6 };

/** Parses a non-negative duration in Go's syntax, plus `d` for days. Returns milliseconds, or undefined if invalid. */
export function parseDuration(written: string): number | undefined {
  // Go accepts both the micro sign and the Greek letter mu.
  const text = written.replace(/^\+/, '').replaceAll(/[\u00b5\u03bc]/g, 'u');
  if (text === '0') return 0;
  const parts = [...text.matchAll(/(\d+(?:\.\d*)?|\.\d+)([num]s|[smhd])/gy)];
  if (text === '' || parts.map(([part]) => part).join('') !== text) return undefined;
  return parts.reduce((ms, [, amount, unit]) => ms + Number(amount) * unitsMs[unit!]!, 0);
}

/** Formats whole milliseconds as `parseDuration` reads them, such as `1h30m`. */
export function formatDuration(ms: number): string {
  let [text, rest] = ['', ms];
  for (const [unit, size] of Object.entries(wholeUnitsMs)) {
    if (rest >= size) text += `${Math.floor(rest / size)}${unit}`;
    rest %= size;
  }
  return text === '' ? '0s' : text;
}

/** Parses `true`, `t`, `1`, `false`, `f` or `0`, in any case. Returns undefined for other text. */
export function parseBoolean(text: string): boolean | undefined {
  return /^(?:[01tf]|true|false)$/i.test(text) ? /^[1t]/i.test(text) : undefined;
}
