import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { peersFolder } from './toolchains.js';

/** What became of one case. */
export type Verdict = { readonly id: string } & (
  | { readonly outcome: 'passed' }
  | { readonly outcome: 'failed'; readonly detail: string }
  | { readonly outcome: 'skipped'; readonly reason: string }
);

/** What `npm run peers` shows of one peer or job. */
export interface PeerResult {
  readonly name: string;
  readonly about: string;
  readonly version: string;
  readonly cases: number;
  readonly passed: number;
  readonly failed: readonly { readonly id: string; readonly detail: string }[];
  /** Reason to number of cases. */
  readonly skipped: ReadonlyMap<string, number>;
  readonly notes: readonly string[];
  /** What the run ends with when there is nothing behind it. */
  readonly closing?: string;
  readonly seconds: number;
}

/** The result of a case list, with the verdicts that it counts. */
export interface CasesResult extends PeerResult {
  readonly verdicts: readonly Verdict[];
}

/** Returns a failure with `detail`, or a pass if there is none. */
export function verdictOf(id: string, detail: string | undefined): Verdict {
  return detail === undefined ? { id, outcome: 'passed' } : { id, outcome: 'failed', detail };
}

/** Adds the verdicts on one peer up. */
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

/** Cases that a peer fails for a reason found in its own source: case to reason. */
export function knownDefects(peer: string): Readonly<Record<string, string>> {
  const all = JSON.parse(readFileSync(join(peersFolder, 'known-defects.json'), 'utf8')) as Record<
    string,
    Record<string, readonly string[]>
  >;
  const reasons = Object.entries(all[peer] ?? {});
  return Object.fromEntries(reasons.flatMap(([reason, cases]) => cases.map((id) => [id, reason] as const)));
}
