import { existsSync, writeFileSync } from 'node:fs';
import type { Reporter, TestModule } from 'vitest/node';
import { closingLine } from './closing-line.js';
import { isInOtherTier } from './tiers.js';

/** Ends a run over all packages with one plain summary line that any log parser can read. */
export default class ClosingLine implements Reporter {
  /** Signals to the calling script that the first test has finished. */
  onTestCaseResult(): void {
    const file = process.env['FIRST_SIGN_FILE'];
    if (file !== undefined && !existsSync(file)) writeFileSync(file, '');
  }

  onTestRunEnd(modules: ReadonlyArray<TestModule>, errors: ReadonlyArray<unknown>): void {
    let passed = 0;
    let failed = errors.length;
    let skipped = 0;
    const reasons = new Map<string, number>();
    for (const module of modules) {
      if (module.errors().length > 0) failed += module.errors().length;
      for (const test of module.children.allTests()) {
        const result = test.result();
        const { state } = result;
        if (state === 'passed') passed += 1;
        else if (state === 'failed') failed += 1;
        else if (!isInOtherTier(test.tags)) {
          skipped += 1;
          // Keep only the first line, because Node appends the require stack of a missing module.
          const reason = result.state === 'skipped' ? result.note?.split('\n', 1)[0] : undefined;
          if (reason !== undefined) reasons.set(reason, (reasons.get(reason) ?? 0) + 1);
        }
      }
    }
    const note = Array.from(reasons, ([reason, count]) => `${count} × ${reason}`).join('; ');
    closingLine({ passed, failed, skipped, note: note === '' ? undefined : note });
  }
}
