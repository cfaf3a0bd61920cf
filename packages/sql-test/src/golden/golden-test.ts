import { parseScript, ScriptMismatchError } from '@tikv-client/simulator';
import type { ScriptCommand } from '@tikv-client/simulator';
import type { Session, Step } from '@tikv-client/sql-session';
import { checkText } from '@tikv-client/sql-session/internal';
import { ExpectationError } from '../suite/expectations.js';
import { defineTest } from '../suite/test.js';
import type { Test, TestContext, TestDefinition } from '../suite/test.js';
import { formatAnswer, formatError } from './format-answer.js';

/** Options of {@link goldenTest}. */
export interface GoldenTestOptions extends Omit<TestDefinition, 'run'> {
  /** The statements with their expected results. */
  readonly text: string;
  /** If set, receives the text with the actual results, and nothing is compared. */
  readonly rewrite?: ((text: string) => void) | undefined;
}

/**
 * Creates a test from text in the cockroachdb/datadriven format: a command, its statement, `----` and the result.
 *
 * | Command | Effect |
 * | --- | --- |
 * | `query [session=A] [sorted=true]` | Runs the statement and prints its result. Use `sorted` if row order does not matter. |
 * | `start session=B` | Starts the statement without waiting, and prints `waits` or `answered`. |
 * | `answer session=B [sorted=true]` | Prints the result of the started statement. |
 */
export function goldenTest({ text, rewrite, ...definition }: GoldenTestOptions): Test {
  checkText('text', text);
  return defineTest({
    ...definition,
    run: async (t) => {
      for (const section of parseScript(text, { name: definition.id, rewrite })) {
        const names = section.commands.map(({ args }) => args.text('session') ?? 'A');
        const runner = new GoldenRunner(t, await t.sessions(...new Set(names)));
        try {
          await section.run((command) => runner.perform(command));
        } catch (error) {
          if (!(error instanceof ScriptMismatchError)) throw error;
          throw new ExpectationError(error.message.split('\n')[0] ?? '', error.expected, error.actual);
        }
        for (const at of section.commands.keys())
          t.expect.holds(at < runner.performed, `command ${at + 1} was checked`);
      }
    },
  });
}

class GoldenRunner {
  readonly #t: TestContext;
  readonly #sessions: Readonly<Record<string, Session>>;
  readonly #started = new Map<string, Step>();
  #performed = 0;

  constructor(t: TestContext, sessions: Readonly<Record<string, Session>>) {
    this.#t = t;
    this.#sessions = sessions;
  }

  get performed(): number {
    return this.#performed;
  }

  async perform({ name, args, input }: ScriptCommand): Promise<string> {
    this.#performed += 1;
    const sessionName = args.text('session') ?? 'A';
    const session = this.#sessions[sessionName];
    if (session === undefined) throw new TypeError(`unknown session ${sessionName}`);
    const sorted = args.flag('sorted');
    const statement = input.replaceAll('$schema', this.#t.schema);
    if (name === 'query') return session.query(statement).then((result) => formatAnswer(result, sorted), formatError);
    if (name === 'start') {
      const step = session.start(statement);
      this.#started.set(sessionName, step);
      return (await step.blocked()) ? 'waits' : 'answered';
    }
    if (name !== 'answer') throw new TypeError(`unknown command ${name}: expected query, start or answer`);
    const step = this.#started.get(sessionName);
    if (step === undefined) throw new TypeError(`no statement was started in session ${sessionName}`);
    this.#started.delete(sessionName);
    return step.result().then((result) => formatAnswer(result, sorted), formatError);
  }
}
