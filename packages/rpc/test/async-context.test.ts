import { AsyncLocalStorage } from 'node:async_hooks';
import { expect, onTestFinished, test } from 'vitest';
import { createWorld } from './harness.js';

test.each(['response', 'deadline', 'close'] as const)(
  'requests that share a stream complete in their own async context: %s',
  async (end) => {
    const tenant = new AsyncLocalStorage<string>();
    onTestFinished(() => tenant.disable());
    const { clock, store, rpc, get } = await createWorld();
    store.echo = end === 'response';
    const seen: string[] = [];
    for (const name of ['a', 'b', 'c']) {
      tenant.run(name, () => get(name, { deadline: 100, after: () => seen.push(`${name} as ${tenant.getStore()}`) }));
    }
    await clock.advance(end === 'deadline' ? 200 : 50);
    rpc.close();
    expect(store.frames).toEqual([3]);
    expect(seen.sort()).toEqual(['a as a', 'b as b', 'c as c']);
  },
);
