// The `test` script of every workspace member. It runs the tests in the current folder, except the soak tests.
import { spawnSync } from 'node:child_process';
import { relative, sep } from 'node:path';
import { installedProgram, root } from '../commands.mjs';

// Without the final slash, `packages/raft` would also select `packages/raft-node`.
const folder = `${relative(root, process.cwd()).replaceAll(sep, '/')}/`;
const [program, ...args] = installedProgram('vitest', 'vitest', 'run', '--exclude=**/*.soak.test.ts', folder);
// Turbo sets this variable, and has built the package and its dependencies.
const env = process.env.TURBO_HASH === undefined ? process.env : { ...process.env, TEST_BUILT_PACKAGES: '1' };
const { status } = spawnSync(program, [...args, ...process.argv.slice(2)], { cwd: root, env, stdio: 'inherit' });
process.exitCode = status ?? 1;
