import type { SimulationOptions, SimulationResult } from '@tikv-client/app-simulator';

export type Search = Pick<SimulationOptions<unknown>, 'seeds' | 'replay' | 'signal'>;

/** Simulates an application that has one usual bug, or its corrected version. */
export type Application = (isFixed: boolean, search?: Search) => Promise<SimulationResult>;
