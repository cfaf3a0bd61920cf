#!/usr/bin/env node
import type { CommandProcess } from './command-process.js';
import { runProcess } from './run-process.js';
import { runServer } from './run-server.js';

/** Subcommands are loaded on demand, to keep the server's startup fast. */
const commands = new Map<string, (given: CommandProcess) => Promise<number>>([
  ['snapshot', async (given) => (await import('./run-snapshot.js')).runSnapshot(given)],
  ['migrate', async (given) => (await import('./run-migrate.js')).runMigrate(given)],
]);
runProcess((io) => (commands.get(io.args[0] ?? '') ?? runServer)(io));
