#!/usr/bin/env node
import { runProcess } from '@tikv-client/etcd-server/internal/cli';
import { runFrontEnd } from './run-front-end.js';

runProcess(async (io) =>
  io.args[0] === 'snapshot' ? (await import('./run-snapshot.js')).runSnapshot(io) : runFrontEnd(io),
);
