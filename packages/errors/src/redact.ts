/**
 * How keys and values appear in messages and logs. `off` prints upper-case hex, and `on` prints `?`. `marker` prints
 * hex between ‹ and ›, so that a log processor can remove it.
 */
export type RedactMode = 'off' | 'on' | 'marker';

/** Formats a key or value for a message or log line. */
export function redactKey(key: Uint8Array, mode: RedactMode = 'off'): string {
  if (mode === 'on') return '?';
  const hex = Buffer.from(key.buffer, key.byteOffset, key.byteLength).toString('hex').toUpperCase();
  return mode === 'marker' ? `‹${hex}›` : hex;
}

/** Formats a server message that may contain keys: unchanged, as `?`, or between ‹ and ›. */
export function redactText(text: string, mode: RedactMode = 'off'): string {
  if (mode === 'off') return text;
  // Marks inside are doubled, so that the outer ones stay recognisable.
  return mode === 'on' ? '?' : `‹${text.replace(/[‹›]/g, '$&$&')}›`;
}

/**
 * Hides fields with user data from inspection, spreading and JSON, unless redaction is off. They stay readable by name.
 */
export function hideFields(target: object, mode: RedactMode | undefined, names: readonly string[]): void {
  if (mode === undefined || mode === 'off') return;
  for (const name of names) Object.defineProperty(target, name, { enumerable: false });
}
