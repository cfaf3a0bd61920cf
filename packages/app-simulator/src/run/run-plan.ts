import { runSeed } from '@tikv-client/simulator';
import type { World } from '@tikv-client/simulator';
import type { Transport } from '@tikv-client/transport';
import type { Fault, Plan } from '../plan/fault.js';
import type { RequestLog } from '../plan/request-log.js';
import { showTimeLimit } from '../story/show.js';
import type { Story } from '../story/story.js';
import { AppProcess } from './app-process.js';
import { AwaitGuard, lingerMs } from './await-guard.js';
import type { SetupContext } from './options.js';
import { RunFailure } from './run-failure.js';
import type { Settings } from './settings.js';
import { Stage } from './stage.js';
import { tapChannel } from './tap.js';
import type { OnRequest } from './tap.js';

/** In runs with an odd seed, the processes start within this time of each other. In the others, they start together. */
const startSpreadMs = 30;

export interface Run {
  /** The plan, without the faults whose requests were never sent. */
  readonly plan: Plan;
  readonly struck: readonly Fault[];
  readonly failure: RunFailure | undefined;
  readonly story: Story;
  /** A hash of the run's events and their times. */
  readonly hash: string;
  readonly requests: number;
  readonly logs: readonly RequestLog[];
  /** The number of processes that exited with an error that a fault explains. */
  readonly gaveUp: number;
  /** The number of processes that finished after their signal had aborted. */
  readonly stopped: number;
}

/**
 * Runs the application once, on a new cluster. Nothing is closed afterwards: a simulated cluster holds only memory, and
 * closing the clients would resume the user's code.
 */
export async function runPlan<Client, State>(settings: Settings<Client, State>, plan: Plan): Promise<Run> {
  const { system, signal } = settings;
  signal?.throwIfAborted();
  let stage: Stage<Client> | undefined;
  const processes: AppProcess<Client, State>[] = [];
  const listening = new AbortController();
  const run = async (world: World): Promise<void> => {
    // An event that throws stops the simulated clock.
    const abort = (): void => world.clock.nextTurn(() => signal?.throwIfAborted());
    signal?.addEventListener('abort', abort, { signal: listening.signal });
    world.links.setDefault({ latency: { kind: 'lognormal', medianMs: 1, sigma: 0.5 } });
    stage = new Stage(world, await system.start(world), settings);
    await runSteps(stage, settings, plan, processes);
  };
  const { ok, error, hash } = await runSeed(plan.seed, { name: 'application', limitMs: Infinity, run });
  listening.abort();
  signal?.throwIfAborted();
  if (stage === undefined) throw error;
  if (stage.configError !== undefined) throw stage.configError;
  return {
    plan: { seed: plan.seed, faults: stage.triggered },
    struck: stage.struck,
    failure: ok ? undefined : asFailure(error),
    story: stage.story,
    hash,
    requests: stage.requests,
    logs: processes.map(({ log }) => log),
    gaveUp: processes.filter(({ status }) => status === 'gaveUp').length,
    stopped: processes.filter(({ status }) => status === 'stopped').length,
  };
}

/** Runs the setup, the processes and the check. It adds each process to `processes`. */
async function runSteps<Client, State>(
  stage: Stage<Client>,
  settings: Settings<Client, State>,
  plan: Plan,
  processes: AppProcess<Client, State>[],
): Promise<void> {
  const { world } = stage;
  const { setup, check, limitMs } = settings;
  const state = (setup && (await runAlone(stage, 'setup', settings, async (context) => setup(context)))) as State;

  const starts = world.random.fork('starts');
  const exits = settings.processes.map((program, id) => {
    const faults = plan.faults.filter(({ process }) => process === id);
    const process = new AppProcess(stage, settings, { ...program, id, state, faults });
    processes.push(process);
    return process.run((plan.seed % 2) * starts.next() * startSpreadMs).catch((cause: unknown) => {
      throw new RunFailure('process', `${process.name} threw an error that no fault explains`, { cause });
    });
  });
  const timeout = stage.limitReached(limitMs).then((limit) => {
    const names = processes.filter(({ status }) => status === 'running').map(({ name }) => name);
    if (names.length > 0) throw unfinished(names.join(', '), limit);
  });
  await Promise.race([Promise.all(exits).then(() => Promise.all(stage.disturbances)), timeout]);

  world.links.heal();
  if (check === undefined) return;
  const verdict = await runAlone(stage, 'check', settings, async (context) => check({ ...context, state }));
  if (verdict === false) throw new RunFailure('check', 'check returned false');
}

/** Runs a step on a machine that no fault strikes. */
async function runAlone<Client, T>(
  stage: Stage<Client>,
  step: 'setup' | 'check',
  { limitMs, system }: Pick<Settings<Client, unknown>, 'limitMs' | 'system'>,
  perform: (context: SetupContext<Client>) => Promise<T>,
): Promise<T> {
  const { clock, random, network } = stage.world.start(step);
  const guard = new AwaitGuard(stage.world.clock, step, step);
  const observe: OnRequest = (request) => ({ delayMs: 0, onResponse: () => guard.onResponse(request) });
  const transport: Transport = {
    open: (address, options) => tapChannel(network.open(address, options), clock, system.protocol, observe),
  };
  const context = await stage.enter(step, { clock, random, transport }, random);
  const result = await Promise.race([
    perform(context).catch((cause: unknown) => Promise.reject(new RunFailure(step, `${step} failed`, { cause }))),
    clock.sleep(limitMs).then(() => Promise.reject(unfinished(step, showTimeLimit(limitMs)))),
  ]);
  guard.isArmed = true;
  await clock.sleep(lingerMs);
  // The state may hold this client, for later steps to use.
  guard.isArmed = false;
  return result;
}

function unfinished(names: string, limit: string): RunFailure {
  return new RunFailure('unfinished', `${names} did not finish within ${limit}`);
}

function asFailure(error: unknown): RunFailure {
  return error instanceof RunFailure ? error : new RunFailure('process', 'a timer or callback threw', { cause: error });
}
