// The `tikv` command, for programs and tests that run it in process.
export { runTikvCommand } from './cli/run.js';
export type { CommandFile, CommandFiles } from './context/files.js';
export type { CommandIo, CommandOutput } from './context/io.js';
