const longest = 400;

/** A value as a reader of a report wants it: as JSON, with bigint and bytes, shortened when it is long. */
export function show(value: unknown): string {
  const text =
    JSON.stringify(value, (_, each: unknown) => {
      if (typeof each === 'bigint') return `${each}n`;
      // A Buffer has become an object with its bytes by now.
      if (each instanceof Uint8Array) return `bytes ${Buffer.from(each).toString('hex')}`;
      if (typeof each === 'object' && each !== null && 'type' in each && each.type === 'Buffer' && 'data' in each)
        return `bytes ${Buffer.from(each.data as number[]).toString('hex')}`;
      return each;
    }) ?? String(value);
  return shorten(text, longest);
}

export function shorten(text: string, length: number): string {
  return text.length > length ? `${text.slice(0, length)}…` : text;
}
