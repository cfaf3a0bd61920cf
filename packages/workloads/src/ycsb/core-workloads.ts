import type { KeyChooser } from './distribution/key-chooser.js';
import { latest, scrambledZipfian } from './distribution/key-chooser.js';

/** A kind of YCSB operation. */
export type OperationKind = 'read' | 'update' | 'insert' | 'scan' | 'readModifyWrite';

/** The letter of a YCSB core workload. */
export type WorkloadName = 'A' | 'B' | 'C' | 'D' | 'E' | 'F';

/** The definition of one of YCSB's core workloads. */
export interface CoreWorkload {
  /** The workload's letter. */
  readonly name: WorkloadName;
  /** A short description, such as `update heavy`. */
  readonly title: string;
  /** The proportion of each kind of operation. The values add up to 1. */
  readonly mix: Readonly<Partial<Record<OperationKind, number>>>;
  /** Creates the key distribution. */
  readonly chooser: () => KeyChooser;
  /** The maximum scan length. Lengths are uniformly distributed from 1. */
  readonly maxScanLength: number;
}

/** Cooper et al., "Benchmarking Cloud Serving Systems with YCSB" (SoCC 2010), table 2. */
export const coreWorkloads: Readonly<Record<WorkloadName, CoreWorkload>> = {
  A: { name: 'A', title: 'update heavy', mix: { read: 0.5, update: 0.5 }, chooser: scrambledZipfian, maxScanLength: 0 },
  B: {
    name: 'B',
    title: 'read mostly',
    mix: { read: 0.95, update: 0.05 },
    chooser: scrambledZipfian,
    maxScanLength: 0,
  },
  C: { name: 'C', title: 'read only', mix: { read: 1 }, chooser: scrambledZipfian, maxScanLength: 0 },
  D: { name: 'D', title: 'read latest', mix: { read: 0.95, insert: 0.05 }, chooser: latest, maxScanLength: 0 },
  E: {
    name: 'E',
    title: 'short ranges',
    mix: { scan: 0.95, insert: 0.05 },
    chooser: scrambledZipfian,
    maxScanLength: 100,
  },
  F: {
    name: 'F',
    title: 'read-modify-write',
    mix: { read: 0.5, readModifyWrite: 0.5 },
    chooser: scrambledZipfian,
    maxScanLength: 0,
  },
};
