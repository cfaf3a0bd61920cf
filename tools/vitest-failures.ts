import { MinimalReporter } from 'vitest/node';

/** Prints the failures. The closing line has the totals, because Vitest's would count the other tier's tests as skipped. */
export default class Failures extends MinimalReporter {
  override reportTestSummary(): void {}
}
