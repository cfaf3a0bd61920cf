const maxLength = 400;

/** Formats a value for a report: JSON with support for bigints and bytes, truncated if it is long. */
export function show(value: unknown): string {
  const text =
    JSON.stringify(value, (_, each: unknown) => {
      if (typeof each === 'bigint') return `${each}n`;
      // A Buffer needs the second check below, because JSON.stringify has already converted it to a plain object.
      if (each instanceof Uint8Array) return `bytes ${Buffer.from(each).toString('hex')}`;
      if (typeof each === 'object' && each !== null && 'type' in each && each.type === 'Buffer' && 'data' in each)
        return `bytes ${Buffer.from(each.data as number[]).toString('hex')}`;
      return each;
    }) ?? String(value);
  return shorten(text, maxLength);
}

export function shorten(text: string, length: number): string {
  return text.length > length ? `${text.slice(0, length)}…` : text;
}
