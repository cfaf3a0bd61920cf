import type { Reading, SourceLine } from './model.js';

/**
 * Converts a parsed bug report to schedule syntax: one statement or comment per line, each with its source line number.
 */
export function toSchedule({ steps, comments }: Reading): SourceLine[] {
  const lines: SourceLine[] = [];
  let written = 0;
  const writeComments = (until: number): void => {
    for (let next = comments[written]; next !== undefined && next.line <= until; next = comments[++written])
      lines.push({ line: next.line, text: /^(?:--\s|#)/.test(next.text) ? next.text : `# ${next.text}` });
  };
  for (const [at, { line, until, session, sql, remark }] of steps.entries()) {
    writeComments(until);
    const next = steps[at + 1];
    const isShared = next?.line === until && next.remark === remark;
    const text = `${session}: ${sql}`;
    if (remark === '' || isShared) lines.push({ line, text });
    // The trailing comment of a multi-line statement goes on a separate line above the statement.
    else if (until > line) lines.push({ line, text: `-- ${remark}` }, { line, text });
    else lines.push({ line, text: `${text} -- ${remark}` });
  }
  writeComments(Infinity);
  return lines;
}

/**
 * Appends the original bug report to its schedule as comments, so that the file runs as a schedule and loses nothing.
 */
export function withOriginal(schedule: string, comparison: readonly string[], paste: string): string {
  const original = paste.replace(/\r?\n$/, '').split(/\r?\n/);
  return [
    schedule.trimEnd(),
    '',
    ...comparison.map((line) => `# ${line}`),
    '# The original report follows. Its line numbers count from the next line.',
    ...original.map((line) => (line === '' ? '#|' : `#| ${line}`)),
    '',
  ].join('\n');
}
