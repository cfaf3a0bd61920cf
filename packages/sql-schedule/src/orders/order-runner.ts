import { systemClock } from '@tikv-client/runtime';
import type { SqlServer } from '@tikv-client/sql-session';
import type { Schedule } from '../syntax/parse-schedule.js';
import { assertAllowed, planSandbox } from '../sandbox/plan-sandbox.js';
import type { SandboxPlan } from '../sandbox/plan-sandbox.js';
import { dropSchema, Sandbox } from '../sandbox/sandbox.js';
import type { RunScheduleOptions } from '../run/schedule-run.js';
import { runOrder } from './run-order.js';
import type { Order, OrderMode, OrderResult, RunOrderOptions } from './run-order.js';

type OrderRunnerOptions = Partial<RunOrderOptions> &
  Pick<RunScheduleOptions, 'allow' | 'onUndo' | 'onCleanupFailure'> & {
    /** Called before each run. */
    readonly onRun?: (() => void) | undefined;
  };

/** Runs orders of one schedule on one server, each in a fresh sandbox. Disposing of it drops its schema. */
export class OrderRunner implements AsyncDisposable {
  readonly #server: SqlServer;
  readonly #plan: SandboxPlan;
  readonly #options: OrderRunnerOptions & RunOrderOptions & OrderMode;
  readonly #uniqueName: string;

  /** Throws SandboxError if the schedule needs a permission that it does not have. */
  constructor(server: SqlServer, schedule: Schedule, options: OrderRunnerOptions & OrderMode) {
    const { clock = systemClock } = options;
    this.#server = server;
    this.#plan = planSandbox(schedule, options);
    assertAllowed(this.#plan);
    this.#uniqueName = `orders_${Math.trunc(clock.now())}`;
    this.#options = { ...options, clock, database: options.database ?? this.#uniqueName };
  }

  async run(
    order: Order,
    options?: Pick<RunOrderOptions & OrderMode, 'signal' | 'onSend' | 'keepsTables'>,
  ): Promise<OrderResult> {
    const { database, clock, onUndo, onRun } = this.#options;
    onRun?.();
    const server = this.#server;
    const sandbox = new Sandbox({ server, plan: this.#plan, database, uniqueName: this.#uniqueName, clock, onUndo });
    try {
      return await runOrder(server, order, sandbox, { ...this.#options, ...options });
    } finally {
      this.#report(await sandbox.close());
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#report(await dropSchema(this.#server, this.#options.database));
  }

  #report(failures: readonly string[]): void {
    for (const failure of failures) this.#options.onCleanupFailure?.(failure);
  }
}
