import type { SessionSettings } from '@tikv-client/sql-schedule/internal';
import { fuzzServer } from '../../fuzz/one-server/fuzz-server.js';
import type { FuzzServerOptions } from '../../fuzz/one-server/fuzz-server.js';
import { ExpectationError } from '../../suite/expectations.js';
import { defineOrdersTest, searchOptionsOf } from './orders-test.js';
import type { OrdersTest } from './orders-test.js';
import { replacingSaved } from './replace-saved.js';
import type { SavingOptions } from './replace-saved.js';

interface OneServerTestOptions extends FuzzServerOptions, SavingOptions {
  readonly settings: SessionSettings;
}

/** Creates a test that runs generated schedules on one server, and fails on a wrong result that is not accepted. */
export function oneServerFuzzTest({ settings, ...options }: OneServerTestOptions): OrdersTest {
  return defineOrdersTest({
    id: 'fuzz',
    suite: 'schedules',
    title: 'Check of one server with generated schedules',
    tags: ['nondeterministic'],
    announcement: undefined,
    async search(t, context) {
      const target = { server: context.server, ...settings };
      const { verdict, summary, groups } = await replacingSaved(options, (saving) =>
        fuzzServer(target, { ...options, ...saving, ...searchOptionsOf(t, context) }),
      );
      if (verdict === 'passed') return t.expect.holds(true, 'every check holds');
      if (verdict !== 'wrong') throw new Error(`${verdict}: ${summary}`);
      const { step, results } = groups[0]!.example.at(-1)!;
      throw new ExpectationError(step, results[1], results[0]);
    },
  });
}
