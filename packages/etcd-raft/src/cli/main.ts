#!/usr/bin/env node
import { runProcess } from '@tikv-client/etcd-server/internal/cli';
import type { CommandProcess } from '@tikv-client/etcd-server/internal/cli';
import { runServer } from './run-server.js';

/** Subcommands are loaded on demand, to keep the server's startup fast. */
const commands = new Map<string, (given: CommandProcess) => Promise<number>>([
  ['snapshot', async (given) => (await import('./run-snapshot.js')).runSnapshot(given)],
  ['migrate', async (given) => (await import('./run-migrate.js')).runMigrate(given)],
]);
runProcess((io) => (commands.get(io.args[0] ?? '') ?? runServer)(io));
