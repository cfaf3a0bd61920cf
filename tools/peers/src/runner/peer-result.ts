import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { peersFolder } from './toolchains.js';

/** The outcome of one case. */
export type Verdict = { readonly id: string } & (
  | { readonly outcome: 'passed' }
  | { readonly outcome: 'failed'; readonly detail: string }
  | { readonly outcome: 'skipped'; readonly reason: string }
);

/** The result of one peer or job, as `npm run peers` shows it. */
export interface PeerResult {
  readonly name: string;
  readonly about: string;
  readonly version: string;
  readonly cases: number;
  readonly passed: number;
  readonly failed: readonly { readonly id: string; readonly detail: string }[];
  /** The number of skipped cases, by reason. */
  readonly skipped: ReadonlyMap<string, number>;
  readonly notes: readonly string[];
  /** A note for the run's closing line, used if this is the last job. */
  readonly closing?: string;
  readonly seconds: number;
}

/** The result of a case list, with the verdicts that it counts. */
export interface CasesResult extends PeerResult {
  readonly verdicts: readonly Verdict[];
}

/** Returns a failure with `detail`, or a pass if `detail` is undefined. */
export function verdictOf(id: string, detail: string | undefined): Verdict {
  return detail === undefined ? { id, outcome: 'passed' } : { id, outcome: 'failed', detail };
}

/** Summarizes the verdicts of one peer. */
export function summary(
  { name, about }: Pick<PeerResult, 'name' | 'about'>,
  version: string,
  verdicts: readonly Verdict[],
): PeerResult {
  const skipped = new Map<string, number>();
  const failed: { id: string; detail: string }[] = [];
  let passed = 0;
  for (const verdict of verdicts) {
    if (verdict.outcome === 'passed') passed += 1;
    else if (verdict.outcome === 'failed') failed.push({ id: verdict.id, detail: verdict.detail });
    else skipped.set(verdict.reason, (skipped.get(verdict.reason) ?? 0) + 1);
  }
  return { name, about, version, cases: verdicts.length, passed, failed, skipped, notes: [], seconds: 0 };
}

/** The result of a job that failed before it had verdicts. */
export function notRun(job: Pick<PeerResult, 'name' | 'about'>, detail: string): PeerResult {
  return { ...summary(job, '-', [{ id: 'start', outcome: 'failed', detail }]), cases: 0 };
}

/** The cases that a third-party program fails because of its own bugs, each with the reason. */
export function knownDefects(peer: string): Readonly<Record<string, string>> {
  const all = JSON.parse(readFileSync(join(peersFolder, 'known-defects.json'), 'utf8')) as Record<
    string,
    Record<string, readonly string[]>
  >;
  const reasons = Object.entries(all[peer] ?? {});
  return Object.fromEntries(reasons.flatMap(([reason, cases]) => cases.map((id) => [id, reason] as const)));
}
