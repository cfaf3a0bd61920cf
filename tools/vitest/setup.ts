// Runs before each test file.
import { statSync } from 'node:fs';
import { configureGlobal } from 'fast-check';
import { disableAsyncStorages } from './async-storage.js';
import './equal-bytes.js';

disableAsyncStorages();

// Property tests use the same inputs on every run, so that a result depends only on the commit.
configureGlobal({ seed: Number(process.env.PROPERTY_SEED ?? 1) });

// Test files share a process, and Node's `realpath` reads the result of the latest `stat`. If an earlier file last looked at
// a pipe or socket, for example while removing its folder, module lookups would stop following pnpm's symbolic links.
statSync(import.meta.dirname);

// Some libraries raise this limit for the whole process, and tests that print errors expect Node's default.
Error.stackTraceLimit = 10;
