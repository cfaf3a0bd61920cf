import { codeOf, undeterminedCode } from './failure.js';

/** Runs idempotent work, and retries it while its outcome is undetermined, for at most `attempts` attempts in total. */
export async function persist(work: () => Promise<void>, attempts = 5): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      await work();
      return;
    } catch (error) {
      if (attempt >= attempts || codeOf(error) !== undeterminedCode) throw error;
    }
  }
}
