import { sqlBank } from './bank.js';
import { sqlCounter } from './counter.js';
import { sqlAppend, sqlLongFork, sqlMonotonic } from './lists.js';
import { sqlRegister } from './register.js';
import { sqlReadWriteRegister } from './rw-register.js';
import { sqlSequential } from './sequential.js';
import { sqlSet } from './set.js';
import type { SqlWorkload } from './sql-workload.js';

/** Factories of the built-in SQL workloads, by name, with default options. */
export const sqlWorkloads: Readonly<Record<string, () => SqlWorkload>> = {
  bank: () => sqlBank(),
  append: sqlAppend,
  'rw-register': sqlReadWriteRegister,
  register: sqlRegister,
  set: sqlSet,
  monotonic: sqlMonotonic,
  'long-fork': sqlLongFork,
  sequential: sqlSequential,
  counter: sqlCounter,
};
