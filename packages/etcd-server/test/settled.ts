import { systemClock } from '@tikv-client/runtime';

/** Returns a value once it has been stable for 200 event-loop iterations, which is longer than in-process I/O takes. */
export async function settled(read: () => number): Promise<number> {
  let value = read();
  for (let turns = 0; turns < 200; turns += 1) {
    await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
    if (read() === value) continue;
    value = read();
    turns = 0;
  }
  return value;
}
