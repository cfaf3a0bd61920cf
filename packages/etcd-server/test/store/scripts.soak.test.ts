import { SimulatedClock } from '@tikv-client/runtime';
import { commandLines, readScripts } from '@tikv-client/simulator';
import { describe, test } from 'vitest';
import { everyEngine, needEngine, TestEngines } from '../engines.js';
import { StoreWorld } from './store-world.js';

// REWRITE_SCRIPTS=1 updates the expected output in the scripts.
const rewrite = process.env['REWRITE_SCRIPTS'] === '1';

for (const script of readScripts(new URL('./scripts/', import.meta.url), { grammar: commandLines, rewrite })) {
  describe(`script ${script.name}`, () => {
    for (const section of script.sections) {
      test.for(everyEngine)(`${section.name} (%s)`, async (engine, context) => {
        needEngine(engine, context);
        const clock = new SimulatedClock({ maxEventsPerInstant: Infinity });
        const engines = new TestEngines(engine, clock);
        const world = await StoreWorld.open(await engines.open(), clock);
        await section.run(({ name, args }) => world.run(name, args));
        await world.close();
        await engines.remove();
      });
    }
  });
}
