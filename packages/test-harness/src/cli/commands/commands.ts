import type { CommandDefinition } from '../command.js';
import { clusterCommand } from './cluster.js';
import { compareCommand } from './compare.js';
import { configCommand } from './config.js';
import { demoCommand } from './demo.js';
import { fuzzCommand } from './fuzz.js';
import { generateDataCommand } from './generate-data.js';
import { isolationCommand } from './isolation.js';
import { listCommand } from './list.js';
import { monitorCommand } from './monitor.js';
import { pythonCommand } from './python.js';
import { reportCommand } from './report.js';
import { runCommand } from './run.js';
import { workloadCommand } from './workload.js';

/** Every subcommand, in the order in which `--help` lists them. */
export const commands: readonly CommandDefinition[] = [
  demoCommand,
  workloadCommand,
  runCommand,
  listCommand,
  isolationCommand,
  fuzzCommand,
  pythonCommand,
  compareCommand,
  reportCommand,
  clusterCommand,
  monitorCommand,
  generateDataCommand,
  configCommand,
];
