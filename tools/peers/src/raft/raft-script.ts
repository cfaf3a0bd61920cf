// `npm run raft-script -- FILE…`: runs etcd's Raft test scripts on our Raft, and prints each script's first difference.
import { resolve } from 'node:path';
import { closingLine } from '../../../vitest/closing-line.js';
import { judgeScript } from './judge.js';

// npm runs scripts in the repository's root, so resolve paths against the directory in which npm was called.
const files = process.argv.slice(2).map((file) => resolve(process.env['INIT_CWD'] ?? '.', file));
if (files.length === 0) {
  process.stderr.write('usage: npm run raft-script -- FILE…\n');
  process.exit(2);
}
let failed = 0;
for (const file of files) {
  const difference = await judgeScript(file);
  if (difference === undefined) continue;
  failed++;
  process.stdout.write(`${difference}\n\n`);
}
closingLine({ passed: files.length - failed, failed, skipped: 0 });
// Flush before exiting. A pipe holds only 64 KiB, and its reader may be slow.
process.stdout.write('', () => process.exit(failed === 0 ? 0 : 1));
