/** Time zones differ by up to 14 hours, and a date is up to 12 hours from its noon. */
const nearMs = 26 * 60 * 60 * 1000;

/**
 * Removes from a result the dates and times near `now` (milliseconds since the Unix epoch), in any time zone. Returns
 * undefined if there are none. Repeating a run cannot reveal such values, because quick runs fall in the same second.
 */
export function withoutClock(answer: string, now: number): string | undefined {
  const rest = answer.replaceAll(
    /\b(\d{4}-\d\d-\d\d)(?:[ T](\d\d:\d\d:\d\d(?:\.\d+)?))?/g,
    (text, date: string, time: string = '12:00:00') =>
      Math.abs(Date.parse(`${date}T${time}Z`) - now) < nearMs ? '~' : text,
  );
  return rest === answer ? undefined : rest;
}
