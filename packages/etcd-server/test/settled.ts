import { systemClock } from '@tikv-client/runtime';

/** What a number is once it has stopped changing, for longer than bytes take within one process. */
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
