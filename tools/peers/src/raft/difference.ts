/** Formats a diff of one command's output, with context lines. `-` marks expected lines, and `+` actual ones. */
export function difference(expected: string, printed: string): string {
  const left = expected.split('\n');
  const right = printed.split('\n');
  let same = 0;
  while (same < left.length && left[same] === right[same]) same++;
  let rest = 0;
  while (rest < Math.min(left.length, right.length) - same && left.at(-rest - 1) === right.at(-rest - 1)) rest++;
  const around = 4;
  return [
    ...left.slice(Math.max(same - around, 0), same).map((line) => `  ${line}`),
    ...left.slice(same, left.length - rest).map((line) => `- ${line}`),
    ...right.slice(same, right.length - rest).map((line) => `+ ${line}`),
    ...left.slice(left.length - rest, left.length - rest + around).map((line) => `  ${line}`),
  ].join('\n');
}
