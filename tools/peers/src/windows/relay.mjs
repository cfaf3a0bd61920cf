// Runs Node with this program's arguments. Under Wine, Node cannot open its standard streams on a pipe of Linux, so the
// child gets pipes of Windows, and this program copies its output with plain writes.
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';

const { status, stdout, stderr } = spawnSync(process.execPath, process.argv.slice(2), { maxBuffer: Infinity });
writeFileSync(1, stdout);
writeFileSync(2, stderr);
process.exit(status ?? 1);
