import type { Random } from '@tikv-client/runtime';

/** Returns a random item. An item that is listed twice is twice as likely. */
export function pick<const Item>(random: Random, items: readonly Item[]): Item {
  return items[random.below(items.length)]!;
}
