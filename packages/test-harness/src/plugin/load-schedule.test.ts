import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { loadSchedule } from './load-schedule.js';

const folder = mkdtempSync(join(tmpdir(), 'harness-schedules-'));
afterAll(() => rmSync(folder, { recursive: true }));

test.each(['A: SELECT 1 => 1', 'A: SELECT 1\nfinally: SELECT 1 => 1', 'A: SELECT 1\nalways: SELECT 1 => 1'])(
  'an expectation on any kind of line makes a schedule a test: %j',
  (text) => {
    const path = join(folder, 'one.txt');
    writeFileSync(path, text);
    expect(loadSchedule(path).tests({ 'run.writeAnswers': false })).toHaveLength(1);
  },
);
