import { expect, it } from 'vitest';
import { schemaNameOf } from './schema-name.js';

it('a schema is of one test alone, also when ids are long', () => {
  const id = 'a-report-about-two-sessions-that-wait.innodb_lock_wait_timeout';
  const names = [
    schemaNameOf(`${id}-1`, 'k3x9q0ab'),
    schemaNameOf(`${id}-2`, 'k3x9q0ab'),
    schemaNameOf('D01', 'k3x9q0ab'),
  ];
  expect(new Set(names).size).toBe(3);
  expect(names[2]).toBe('th_d01_k3x9q0ab');
  // With the suffix of a first recording, and within the 64 letters that servers allow.
  for (const name of names) expect(`${name}_first`).toMatch(/^\w{1,64}$/);
});
