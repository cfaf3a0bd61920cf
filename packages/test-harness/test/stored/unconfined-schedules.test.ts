import { cpSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { programInFolder } from '../cli/program.js';

// Never regenerate these files to make a test pass: users have recordings that were made without the sandbox.
const fixtures = fileURLToPath(new URL('written-by-6db4c0f5-unconfined', import.meta.url));
const { folder, call } = programInFolder();

beforeAll(() => cpSync(fixtures, folder, { recursive: true }));

test.each(readdirSync(fixtures).filter((file) => file.endsWith('.txt')))(
  'the recording of %s by 0.2 replays without --allow',
  async (file) => {
    const { code, lines } = await call(`run @${file} --target replay:@schedules.jsonl`);
    expect(lines.join('\n')).toContain('1 passed');
    expect(lines.join('\n')).not.toMatch(/clean-up failed|warning/);
    expect(code).toBe(0);
  },
);
