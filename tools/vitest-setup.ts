// Runs before each test file.
import { statSync } from 'node:fs';
import './vitest-equal-bytes.js';

// Test files share a process, and Node's `realpath` reads the result of the latest `stat`. If an earlier file last looked at
// a pipe or socket, for example while removing its folder, module lookups would stop following pnpm's symbolic links.
statSync(import.meta.dirname);
