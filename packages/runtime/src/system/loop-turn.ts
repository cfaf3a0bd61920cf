/**
 * Runs `fn` from the real event loop, once the microtask queue is empty. The simulated clock uses it to let the code
 * under test settle between events. Callbacks run in order, each after the microtasks of the previous one.
 */
export function afterMicrotasks(fn: () => void): void {
  setImmediate(fn);
}
