import type { Reporter, TestModule, TestSpecification } from 'vitest/node';

const steps = 20;

/** Prints a line whenever another twentieth of the test files has finished. */
export default class Progress implements Reporter {
  #begin = 0;
  #files = 0;
  #finished = 0;
  #failed = 0;

  onTestRunStart(specifications: ReadonlyArray<TestSpecification>): void {
    this.#begin = performance.now();
    this.#files = specifications.length;
    this.#finished = 0;
    this.#failed = 0;
  }

  onTestModuleEnd(module: TestModule): void {
    this.#finished += 1;
    if (module.state() === 'failed') this.#failed += 1;
    if (this.#finished % Math.ceil(this.#files / steps) !== 0) return;
    const seconds = ((performance.now() - this.#begin) / 1000).toFixed(0);
    const failures = this.#failed === 0 ? '' : `, ${this.#failed} with failures`;
    process.stdout.write(`  ${this.#finished} of ${this.#files} files after ${seconds} s${failures}\n`);
  }
}
