// Runs before each test file.
import { statSync } from 'node:fs';
import { disableAsyncStorages } from './vitest-async-storage.js';
import './vitest-equal-bytes.js';

disableAsyncStorages();

// Test files share a process, and Node's `realpath` reads the result of the latest `stat`. If an earlier file last looked at
// a pipe or socket, for example while removing its folder, module lookups would stop following pnpm's symbolic links.
statSync(import.meta.dirname);
