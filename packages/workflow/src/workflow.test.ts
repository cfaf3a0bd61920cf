import { SimulatedClock } from '@tikv-client/runtime';
import { describe, expect, it } from 'vitest';
import { runTogether } from './run-together.js';
import { runWorkflow } from './run-workflow.js';
import type { WorkflowRun } from './run-workflow.js';
import { defineWorkflow } from './workflow.js';

const phases = ({ trace }: WorkflowRun<unknown>): string[] => trace.map(({ state, phase }) => `${state} ${phase}`);

describe('a workflow', () => {
  it('exits every state that it entered, and releases its context', async () => {
    const problem = new Error('no');
    const released: string[] = [];
    const run = await runWorkflow(
      defineWorkflow({
        initial: 'first',
        states: {
          first: { enter: () => {}, execute: () => 'second', exit: () => {} },
          second: { execute: () => Promise.reject(problem), exit: () => Promise.reject(new Error('exit, too')) },
        },
        release: (name: string) => void released.push(name),
      }),
      'context',
    );
    expect(run).toMatchObject({ outcome: 'failed', state: 'second', error: problem });
    expect(phases(run)).toEqual([
      'first enter',
      'first execute',
      'first exit',
      'second enter',
      'second execute',
      'second exit',
    ]);
    expect(released).toEqual(['context']);
  });

  it('keeps local storage between visits, and stops a loop at maxSteps', async () => {
    const run = await runWorkflow(
      defineWorkflow({
        initial: 'count',
        states: {
          count: {
            execute({ local, context }: { local: Map<string, unknown>; context: { until: number } }) {
              const seen = Number(local.get('seen') ?? 0) + 1;
              local.set('seen', seen);
              return seen === context.until ? 'tell' : 'count';
            },
          },
          tell: { execute: ({ localOf }) => (localOf('count').get('seen') === 5 ? 'completed' : 'tell') },
        },
      }),
      { until: 5 },
      { maxSteps: 6 },
    );
    expect(run.outcome).toBe('completed');
    const loop = defineWorkflow({ initial: 'a', states: { a: { execute: () => 'a' } } });
    expect((await runWorkflow(loop, {}, { maxSteps: 6 })).error).toMatchObject({
      message: 'a: did not complete within 6 steps (maxSteps)',
    });
  });

  it('rejects forbidden transitions and unknown states', async () => {
    const states = { a: { execute: () => 'b' }, b: { execute: () => 'completed' } } as const;
    const run = await runWorkflow(defineWorkflow({ initial: 'a', states, transitions: { a: ['completed'] } }), {});
    expect(run).toMatchObject({ outcome: 'failed', error: { message: 'a: a may lead to completed, not to b' } });
    const lost = { a: { execute: () => 'nowhere' as 'a' } };
    expect((await runWorkflow({ initial: 'a', states: lost }, {})).error).toMatchObject({
      message: expect.stringMatching(/no handler/) as string,
    });
    expect(() => defineWorkflow({ initial: 'a', states: lost, transitions: { a: ['b' as 'a'] } })).toThrow(/names b/);
  });

  it('does not wait for a handler that hangs', async () => {
    const clock = new SimulatedClock();
    let aborted = false;
    const hanging = defineWorkflow({
      initial: 'hang',
      states: {
        hang: {
          execute: ({ signal }) =>
            new Promise<'completed'>(() => signal.addEventListener('abort', () => void (aborted = true))),
        },
      },
    });
    const byState = await clock.runUntil(runWorkflow(hanging, {}, { clock, stateTimeoutMs: 50 }));
    expect([String(byState?.error), aborted]).toEqual(['WorkflowError: hang: execute took longer than 50 ms', true]);
    const byRun = await clock.runUntil(runWorkflow(hanging, {}, { clock, timeoutMs: 80 }));
    expect(String(byRun?.error)).toBe('WorkflowError: hang: the run took longer than 80 ms');
    const reason = new Error('cancelled');
    expect((await runWorkflow(hanging, {}, { signal: AbortSignal.abort(reason) })).error).toBe(reason);
  });
});

describe('several workflows', () => {
  it('meet at barriers, and stop together with onFailure: stop', async () => {
    const order: string[] = [];
    const member =
      (
        name: 'writer' | 'reader',
        fails: boolean,
      ): Parameters<typeof runTogether<'writer' | 'reader', object>>[0]['writer'] =>
      (options, coordinator) => {
        const states = {
          prepare: {
            async execute() {
              coordinator.report(name, 'ready');
              await coordinator.allReady();
              order.push(`${name} ready`);
              await coordinator.barrier('go');
              return 'work' as const;
            },
          },
          work: {
            async execute({ signal }: { signal: AbortSignal }) {
              order.push(`${name} works`);
              if (fails) throw new Error('broken');
              if (options.signal?.aborted !== true)
                await new Promise((resolve) => signal.addEventListener('abort', resolve));
              return 'completed' as const;
            },
          },
        };
        return runWorkflow(defineWorkflow({ initial: 'prepare', states }), {}, options);
      };
    const { runs } = await runTogether(
      { writer: member('writer', true), reader: member('reader', false) },
      { onFailure: 'stop' },
    );
    expect(order.slice(0, 2).toSorted()).toEqual(['reader ready', 'writer ready']);
    expect([runs.writer.error, runs.reader.error].map(String)).toEqual(['Error: broken', 'Error: broken']);
  });
});
