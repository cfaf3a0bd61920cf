/**
 * Returns whether a test runner has replaced the global timers. Sinon's timers, which Vitest and Jest use, have a
 * `clock`, and Jest's legacy timers are mock functions. Those of `node:test` lack the promise variant that Node's have.
 */
export function hasFakeTimers(): boolean {
  const promisified = Symbol.for('nodejs.util.promisify.custom');
  return [setImmediate, setTimeout].some((set) => 'clock' in set || '_isMockFunction' in set || !(promisified in set));
}
