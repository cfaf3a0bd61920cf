import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { programInFolder } from './program.js';

const { call, folder } = programInFolder();

test('the same seed generates the same data', async () => {
  for (const file of ['a', 'b']) await call(`generate-data --rows 500 --format tsv --seed 3 @${file}`);
  const [one, other] = ['a', 'b'].map((file) => readFileSync(join(folder, file), 'utf8'));
  expect(one).toBe(other);
  expect(one?.split('\n')).toHaveLength(502);
});

test('a generated configuration is valid, and does not overwrite an existing file', async () => {
  expect((await call('config generate @c.toml --host db:4000', { TIDB_PASSWORD: 'secret' })).code).toBe(0);
  expect(readFileSync(join(folder, 'c.toml'), 'utf8')).not.toContain('secret');
  expect(await call('config validate @c.toml')).toMatchObject({ code: 0 });
  expect((await call('config print --config @c.toml')).lines).toContainEqual(
    expect.stringMatching(/^server.host = "db:4000" +# file$/),
  );
  expect(await call('config generate @c.toml')).toMatchObject({ code: 2 });
});
