import { readScripts } from '@tikv-client/simulator';
import { describe, test } from 'vitest';
import { createPerformer } from '../src/rafttest/index.js';

// REWRITE_SCRIPTS=1 updates the expected output in the scripts. `npm run peers raft` runs them on etcd's Raft.
const scripts = readScripts(new URL('./scripts/', import.meta.url), {
  rewrite: process.env['REWRITE_SCRIPTS'] === '1',
});

describe('scripts', () => {
  for (const { name, sections } of scripts) {
    for (const section of sections) {
      test(`${name}`, () => section.run(createPerformer(section.commands[0]?.name ?? '')));
    }
  }
});
