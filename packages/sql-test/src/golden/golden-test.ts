import { parseScript, ScriptMismatchError } from '@tikv-client/simulator';
import type { ScriptCommand } from '@tikv-client/simulator';
import type { Session, Step } from '@tikv-client/sql-session';
import { checkText } from '@tikv-client/sql-session/internal';
import { ExpectationError } from '../suite/expectations.js';
import { defineTest } from '../suite/test.js';
import type { Test, TestContext, TestDefinition } from '../suite/test.js';
import { formatAnswer, formatRefusal } from './format-answer.js';

export interface GoldenTestOptions extends Omit<TestDefinition, 'run'> {
  /** Statements with their expected answers. */
  readonly text: string;
  /** Takes the text with the answers that came instead of comparing them. */
  readonly rewrite?: ((text: string) => void) | undefined;
}

/**
 * A test from a text in the format of cockroachdb/datadriven: a command, its statement, `----`, what the server answers.
 *
 * | command | what it does |
 * | --- | --- |
 * | `query [session=A] [sorted=true]` | asks and prints the answer; `sorted` where the order of the rows does not matter |
 * | `start session=B` | asks without waiting, and prints `waits` or `answered` |
 * | `answer session=B [sorted=true]` | prints the answer of what was started |
 */
export function goldenTest({ text, rewrite, ...definition }: GoldenTestOptions): Test {
  checkText('text', text);
  return defineTest({
    ...definition,
    run: async (t) => {
      for (const section of parseScript(text, { name: definition.id, rewrite })) {
        const names = section.commands.map(({ args }) => args.text('session') ?? 'A');
        const player = new GoldenPlayer(t, await t.sessions(...new Set(names)));
        try {
          await section.run((command) => player.perform(command));
        } catch (error) {
          if (!(error instanceof ScriptMismatchError)) throw error;
          throw new ExpectationError(error.message.split('\n')[0] ?? '', error.expected, error.actual);
        }
        for (const at of section.commands.keys())
          t.expect.holds(at < player.performed, `command ${at + 1} was checked`);
      }
    },
  });
}

class GoldenPlayer {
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
    const who = args.text('session') ?? 'A';
    const session = this.#sessions[who];
    if (session === undefined) throw new TypeError(`no session ${who}`);
    const sorted = args.flag('sorted');
    const statement = input.replaceAll('$schema', this.#t.schema);
    if (name === 'query') return session.query(statement).then((result) => formatAnswer(result, sorted), formatRefusal);
    if (name === 'start') {
      const step = session.start(statement);
      this.#started.set(who, step);
      return (await step.blocked()) ? 'waits' : 'answered';
    }
    if (name !== 'answer') throw new TypeError(`no command ${name}: query, start or answer`);
    const step = this.#started.get(who);
    if (step === undefined) throw new TypeError(`nothing was started in session ${who}`);
    this.#started.delete(who);
    return step.result().then((result) => formatAnswer(result, sorted), formatRefusal);
  }
}
