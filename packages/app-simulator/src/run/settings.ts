import { checkConfigNames, ConfigError, describeValue, isRecord } from '@tikv-client/errors';
import { parsePlan } from '../plan/fault.js';
import type { FaultKind, Plan } from '../plan/fault.js';
import type { ProcessMain, SimulationOptions } from './options.js';
import type { System } from './system.js';

const numbers = ['seeds', 'faultMs', 'stopAfterMs', 'stopAfterRequests', 'limitMs'] as const;
const names = ['setup', 'run', 'check', 'processes', 'faults', ...numbers, 'replay', 'signal', 'client', 'cluster'];
const maxProcesses = 100;

/** The validated options, with their defaults. */
export interface Settings<Client, State>
  extends
    Pick<SimulationOptions<Client, State>, 'setup' | 'check' | 'signal'>,
    Readonly<Record<(typeof numbers)[number], number>> {
  readonly system: System<Client>;
  readonly processes: readonly Program<Client, State>[];
  readonly faults: readonly FaultKind[];
  readonly replay: Plan | undefined;
}

export interface Program<Client, State> {
  readonly name: string;
  readonly main: ProcessMain<Client, State>;
}

/** Checks the names of the options. `reserved` lists the client's and cluster's options that a simulation decides. */
export function checkShape(options: unknown, reserved: Record<'client' | 'cluster', readonly string[]>): void {
  if (!isRecord(options)) throw invalid('options', 'an object', options);
  checkConfigNames(options, names);
  for (const [field, forbidden] of Object.entries(reserved)) {
    const given: unknown = Reflect.get(options, field) ?? {};
    if (!isRecord(given)) throw invalid(field, 'an object of options', given);
    const name = forbidden.find((one) => Reflect.get(given, one) !== undefined);
    if (name !== undefined) throw new ConfigError(`${field}.${name}`, 'cannot be set in a simulation');
  }
}

export function resolveSettings<Client, State>(
  system: System<Client>,
  options: SimulationOptions<Client, State>,
): Settings<Client, State> {
  const { setup, check, signal, replay, faults = system.faults } = options;
  for (const [field, value] of Object.entries({ setup, check })) {
    if (value !== undefined && typeof value !== 'function') throw invalid(field, 'a function', value);
  }
  if (signal !== undefined && typeof signal?.throwIfAborted !== 'function') {
    throw invalid('signal', 'an AbortSignal', signal);
  }
  if (!Array.isArray(faults) || !faults.every((kind: FaultKind) => system.faults.includes(kind))) {
    throw new ConfigError('faults', `must be an array with any of ${system.faults.join(', ')}`);
  }
  const processes = resolvePrograms(options);
  return {
    system,
    setup,
    check,
    signal,
    processes,
    faults: system.faults.filter((kind) => faults.includes(kind)),
    seeds: integer('seeds', options.seeds ?? 50, 0),
    faultMs: integer('faultMs', options.faultMs ?? defaultFaultMs(system.timeoutMs), 1),
    stopAfterMs: integer('stopAfterMs', options.stopAfterMs ?? 5_000, 1),
    stopAfterRequests: integer('stopAfterRequests', options.stopAfterRequests ?? 1_000, 1),
    limitMs: integer('limitMs', options.limitMs ?? 300_000, 1),
    replay: replay === undefined ? undefined : parsePlan(replay, processes.length, system.faults),
  };
}

/** A fault outlasts one call but not two, so that a retry after a timeout gets through. */
function defaultFaultMs(timeoutMs: number): number {
  if (Number.isFinite(timeoutMs) && timeoutMs > 0) return Math.ceil(timeoutMs) + 2_000;
  throw invalid('client.timeoutMs', 'a finite, positive number unless faultMs is set', timeoutMs);
}

function resolvePrograms<Client, State>({
  run,
  processes,
}: SimulationOptions<Client, State>): Program<Client, State>[] {
  if (typeof run === 'function') {
    const length = integer('processes', processes ?? 3, 1, maxProcesses);
    return Array.from({ length }, (_, id) => ({ name: `p${id}`, main: run }));
  }
  const programs = Object.entries(run ?? {}).map(([name, main]) => ({ name, main }));
  if (programs.length === 0 || programs.some(({ main }) => typeof main !== 'function')) {
    throw invalid('run', 'a function, or an object with a function for each process', run);
  }
  if (processes !== undefined) throw new ConfigError('processes', 'must be omitted if run names the processes');
  return programs;
}

function integer(field: string, value: number, min: number, max = 2 ** 31 - 1): number {
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  throw invalid(field, `an integer from ${min} to ${max}`, value);
}

function invalid(field: string, expected: string, value: unknown): ConfigError {
  return new ConfigError(field, `must be ${expected}, got ${describeValue(value)}`);
}
