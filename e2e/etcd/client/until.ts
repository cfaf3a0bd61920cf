import type { Clock } from '@tikv-client/runtime';

/** Polls on the cluster's clock until the condition holds. */
export async function until(clock: Clock, condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) await clock.sleep(20);
}
