import { expect, test } from 'vitest';
import { everything, World } from './world.js';

test('the store compacts when another garbage collector moves the GC safe point past its hold, which PD 8.5 allows', () =>
  World.run(
    async (world) => {
      const [node, tikv] = [await world.start('a'), await world.tikv()];
      await node.put('k', 'old');
      await node.put('k', 'new');
      await tikv.pd.updateGcSafePoint(await tikv.pd.getTimestamp());
      await world.until(() => world.warnings.some((line) => line.includes('compacting to the current one')));
      await world.clock.sleep(100);
      const watch = await node.watch({ ...everything, startRevision: 2n });
      await world.until(() => watch.responses.length > 1);
      expect(watch.responses[1]).toMatchObject({ canceled: true, compactRevision: 3n });
      expect(await node.get('k')).toBe('new');
    },
    { version: '8.5', stores: 1 },
  ));
