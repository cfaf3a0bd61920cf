/**
 * Suggests a correction for a misspelt name: the closest of `names` within edit distance 2, or else a name that starts
 * with `written` or that `written` starts with.
 */
export function nearestName(written: string, names: readonly string[]): string | undefined {
  const begun = names.find((name) => written.length > 1 && (name.startsWith(written) || written.startsWith(name)));
  const [nearest] = names
    .map((name) => ({ name, distance: editDistance(written, name) }))
    .filter(({ distance, name }) => distance <= 2 && distance < name.length - 1)
    .sort((a, b) => a.distance - b.distance);
  return nearest?.name ?? begun;
}

/** Returns the Levenshtein distance. */
function editDistance(one: string, other: string): number {
  let row = Array.from({ length: other.length + 1 }, (_, at) => at);
  for (let i = 1; i <= one.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= other.length; j += 1) {
      const replaced = row[j - 1]! + (one[i - 1] === other[j - 1] ? 0 : 1);
      next.push(Math.min(replaced, row[j]! + 1, next[j - 1]! + 1));
    }
    row = next;
  }
  return row.at(-1)!;
}
