// The Vitest file of the job `keyv`. `npm test` does not run it, because only `npm run peers` installs the suite.
import { createTikvClient } from 'tikv-client';
import * as vitest from 'vitest';
import { KeyvTikv } from '../../../../../examples/keyv-adapter.js';
import { installNpm } from '../../runner/toolchains.js';
import { Cluster } from '../cluster.js';

type Suite = (test: typeof vitest, keyv: unknown, store: () => KeyvTikv) => void;

const installed = installNpm('tikv/suites');
const { Keyv } = installed('keyv') as { readonly Keyv: unknown };
const suites = installed('@keyv/test-suite') as Record<'default' | 'keyvIteratorTests', Suite>;

const cluster = await Cluster.start(['--stores', '1', '--enable-ttl']);
const client = await createTikvClient({ pd: cluster.pd });
vitest.afterAll(async () => {
  await client.close();
  await cluster.stop();
});

suites.default(vitest, Keyv, () => new KeyvTikv(client));
suites.keyvIteratorTests(vitest, Keyv, () => new KeyvTikv(client));
