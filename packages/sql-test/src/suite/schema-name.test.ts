import { expect, it } from 'vitest';
import { schemaNameOf } from './schema-name.js';

it('each test has a distinct schema name, even with long ids', () => {
  const id = 'a-report-about-two-sessions-that-wait.innodb_lock_wait_timeout';
  const names = [
    schemaNameOf(`${id}-1`, 'k3x9q0ab'),
    schemaNameOf(`${id}-2`, 'k3x9q0ab'),
    schemaNameOf('D01', 'k3x9q0ab'),
  ];
  expect(new Set(names).size).toBe(3);
  expect(names[2]).toBe('th_d01_k3x9q0ab');
  // Even with the suffix of a first recording, a name is within the servers' limit of 64 characters.
  for (const name of names) expect(`${name}_first`).toMatch(/^\w{1,64}$/);
});
