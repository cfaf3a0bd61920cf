/**
 * How far from `now` a value may be and still count as the current time. A time zone is up to 14 hours from UTC. A date
 * without a time is read as noon, which adds up to 12 hours.
 */
const nearMs = 26 * 60 * 60 * 1000;

/**
 * Replaces with `~` the dates and times in a result that are near `now` (milliseconds since the Unix epoch), in any
 * time zone. Returns undefined if there are none. Rerunning a test does not reliably show that such values vary,
 * because quick reruns fall in the same second.
 */
export function withoutClock(answer: string, now: number): string | undefined {
  const rest = answer.replaceAll(
    /\b(\d{4}-\d\d-\d\d)(?:[ T](\d\d:\d\d:\d\d(?:\.\d+)?))?/g,
    (text, date: string, time: string = '12:00:00') =>
      Math.abs(Date.parse(`${date}T${time}Z`) - now) < nearMs ? '~' : text,
  );
  return rest === answer ? undefined : rest;
}
