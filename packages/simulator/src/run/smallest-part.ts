/**
 * Finds a minimal sublist that still fails, using Zeller's delta debugging. `fails` is called at most `maxRuns` times.
 * If that limit is reached, the result may not be minimal.
 */
export async function smallestPart<T>(
  list: readonly T[],
  fails: (part: readonly T[]) => Promise<boolean>,
  maxRuns: number,
): Promise<readonly T[]> {
  let rest = list;
  let chunk = Math.ceil(rest.length / 2);
  let runs = 0;
  while (chunk >= 1 && rest.length > 0 && runs < maxRuns) {
    let removed = false;
    for (let from = 0; from < rest.length && runs < maxRuns;) {
      const part = [...rest.slice(0, from), ...rest.slice(from + chunk)];
      runs += 1;
      if (await fails(part)) {
        rest = part;
        removed = true;
      } else {
        from += chunk;
      }
    }
    if (chunk === 1 && !removed) break;
    chunk = Math.max(1, Math.min(Math.ceil(chunk / 2), Math.ceil(rest.length / 2)));
  }
  return rest;
}
