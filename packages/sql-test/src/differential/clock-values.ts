/** Time zones are up to 14 hours away, and a day up to 12 hours from its noon. */
const nearMs = 26 * 60 * 60 * 1000;

/**
 * An answer without the dates and times that a clock gave at `now` (milliseconds since the Unix epoch), whatever the server's time zone;
 * undefined if it has none. Runs that follow each other fast get the same second, so asking again does not tell such values.
 */
export function withoutClock(answer: string, now: number): string | undefined {
  const rest = answer.replaceAll(
    /\b(\d{4}-\d\d-\d\d)(?:[ T](\d\d:\d\d:\d\d(?:\.\d+)?))?/g,
    (text, date: string, time: string = '12:00:00') =>
      Math.abs(Date.parse(`${date}T${time}Z`) - now) < nearMs ? '~' : text,
  );
  return rest === answer ? undefined : rest;
}
