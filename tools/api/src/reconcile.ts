import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { EntryPoint } from './entry-points.js';
import { listRemovals } from './name-list.js';
import { typeRemovals } from './type-removals.js';

/** A freshly generated API report: either the types of one entry point, or a list of names, which has no `entry`. */
export interface Report {
  readonly file: string;
  readonly text: string;
  readonly entry?: EntryPoint;
}

const approvalsFile = 'removed.json';

/**
 * Compares generated reports with the reports stored in `folder`, and returns the problems. With `write`, it replaces
 * the stale reports. If that would remove part of the API that `removed.json` does not list, it writes nothing.
 */
export function reconcile(folder: string, reports: readonly Report[], { write }: { write: boolean }): string[] {
  const stored = readReports(folder);
  const stale = reports.filter(({ file, text }) => stored.get(file) !== text);
  const obsolete = [...stored.keys()].filter((file) => !reports.some((report) => report.file === file));
  const changed = stale.flatMap(({ file, text: after, entry }) => {
    const before = stored.get(file) ?? committedText(folder, file);
    return before === undefined ? [] : [{ entry, before, after }];
  });
  const removals = [
    ...changed.flatMap(({ entry, before, after }) => (entry === undefined ? listRemovals(before, after) : [])),
    ...typeRemovals(changed.flatMap(({ entry, ...texts }) => (entry === undefined ? [] : [{ entry, ...texts }]))),
    ...obsolete,
  ];
  const approved = readApprovals(folder);
  const breaks = [...new Set(removals)].filter((removal) => !approved.has(removal));
  if (breaks.length > 0) {
    return [
      ...breaks.map((removal) => `removed: ${removal}`),
      `Restore these, deprecated if need be. If a removal is intended, add it with a reason to api/${approvalsFile}.`,
    ];
  }
  if (!write) {
    return [...stale.map(({ file }) => file), ...obsolete].map((file) => `api/${file} is stale: run npm run api`);
  }
  mkdirSync(folder, { recursive: true });
  for (const { file, text } of stale) writeFileSync(join(folder, file), text);
  for (const file of obsolete) rmSync(join(folder, file));
  return [];
}

function readReports(folder: string): Map<string, string> {
  const files = existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith('.txt')) : [];
  return new Map(files.map((file) => [file, readFileSync(join(folder, file), 'utf8')]));
}

/**
 * A report as of the last commit. It replaces a missing file, so that deleting and regenerating a report cannot hide a
 * removal.
 */
function committedText(folder: string, file: string): string | undefined {
  const options = { cwd: join(folder, '..'), encoding: 'utf8', maxBuffer: 2 ** 26 } as const;
  const { status, stdout } = spawnSync('git', ['show', `HEAD:./api/${file}`], options);
  return status === 0 ? stdout : undefined;
}

/** The API removals for which `removed.json` gives a reason. */
function readApprovals(folder: string): Set<string> {
  const file = join(folder, approvalsFile);
  const reasons = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Record<string, unknown>) : {};
  return new Set(Object.keys(reasons).filter((key) => typeof reasons[key] === 'string' && reasons[key].trim() !== ''));
}
