import { writeFileSync } from 'node:fs';

/**
 * Prints a run's result in one plain line. Under an npm script the line goes to a file, and the script prints it last,
 * after the timings.
 */
export function closingLine({
  passed,
  failed,
  skipped,
  note,
}: Readonly<Record<'passed' | 'failed' | 'skipped', number>> & { readonly note?: string | undefined }): void {
  const line = `${passed} passed, ${failed} failed, ${skipped} skipped${note === undefined ? '' : `: ${note}`}\n`;
  const file = process.env['CLOSING_LINE_FILE'];
  if (file === undefined) process.stdout.write(`\n${line}`);
  else writeFileSync(file, line);
}
