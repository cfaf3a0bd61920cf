import type { ScriptGrammar } from './grammar.js';
import { datadriven } from './grammar.js';
import { ScriptArgs, wordsOf } from './script-args.js';

/** One command of a script. */
export interface ScriptCommand {
  /** The first word of the command. */
  readonly name: string;
  /** The words after the name. */
  readonly args: ScriptArgs;
  /** The lines between the command and its `----`. */
  readonly input: string;
  /** The expected output. */
  readonly expected: string;
  /** The number of the command's first line, from 1. */
  readonly line: number;
}

/** A function that runs one command and returns its output. */
export type PerformCommand = (command: ScriptCommand) => string | Promise<string>;

/** An independent test within a script. */
export interface ScriptSection {
  /** The name after `== `, or the script's name in a grammar without sections. */
  readonly name: string;
  /** The commands, in order. */
  readonly commands: readonly ScriptCommand[];
  /**
   * Runs the commands in order, and rejects with `ScriptMismatchError` at the first unexpected output. With `rewrite`,
   * it accepts the actual output instead.
   */
  run(perform: PerformCommand): Promise<void>;
}

/** An error for a command whose output differs from the script. Test runners show `expected` and `actual` as a diff. */
export class ScriptMismatchError extends Error {
  override readonly name = 'ScriptMismatchError';
  /** The output in the script. */
  readonly expected: string;
  /** The output of the command. */
  readonly actual: string;
  /** A hint for test runners to show a diff. */
  readonly showDiff = true;

  constructor(where: string, expected: string, actual: string) {
    super(`${where} printed\n${actual}\n---- instead of\n${expected}`);
    this.expected = expected;
    this.actual = actual;
  }
}

/** The options of `parseScript`. */
export interface ScriptOptions {
  /** The script's name in messages. @default 'script' */
  readonly name?: string | undefined;
  /** The syntax of the script. @default datadriven */
  readonly grammar?: ScriptGrammar | undefined;
  /**
   * A callback that receives the updated script after each section. If it is set, actual output replaces the expected
   * output.
   */
  readonly rewrite?: ((text: string) => void) | undefined;
}

/** A piece of a script file: literal text, or the expected output of a command. */
type Piece = string | { readonly command: ScriptCommand; readonly expectation: string; printed?: string };

/** Parses a script into its sections. Throws a `TypeError` that names the invalid line. */
export function parseScript(text: string, options: ScriptOptions = {}): readonly ScriptSection[] {
  const { name = 'script', grammar = datadriven, rewrite } = options;
  const { pieces, sections } = new Parser(text, name, grammar).parse();
  const places = new Map(pieces.flatMap((piece) => (typeof piece === 'string' ? [] : [[piece.command, piece]])));
  return sections.map((section) => ({
    ...section,
    async run(perform) {
      for (const command of section.commands) {
        const where = `${name}:${command.line} ${command.name}`;
        const printed = normalised(await perform(command), grammar);
        const unasked = command.args.unasked();
        if (unasked.length > 0) throw new TypeError(`${where}: unknown argument: ${unasked.join(', ')}`);
        if (printed === command.expected) continue;
        const place = places.get(command);
        if (rewrite === undefined || place === undefined)
          throw new ScriptMismatchError(where, command.expected, printed);
        place.printed = printed;
      }
      rewrite?.(pieces.map((piece) => (typeof piece === 'string' ? piece : expectationOf(piece, grammar))).join(''));
    },
  }));
}

function normalised(printed: string, { exact }: ScriptGrammar): string {
  if (exact === true) return printed.replace(/\n$/, '');
  return printed
    .split('\n')
    .map((line) => line.trimEnd())
    .join('\n')
    .replace(/\n+$/, '');
}

function expectationOf({ expectation, printed }: Exclude<Piece, string>, { silent }: ScriptGrammar): string {
  if (printed === undefined) return expectation;
  if (printed === silent) return '';
  const lines = printed === '' ? '' : `${printed}\n`;
  if (/^\n|\n\n|^----$/m.test(lines)) return `----\n----\n${lines}----\n----\n`;
  // A command that had no `----` may be followed directly by the next command, so add a blank line.
  return `----\n${lines}${expectation === '' ? '\n' : ''}`;
}

class Parser {
  readonly #lines: readonly string[];
  readonly #name: string;
  readonly #grammar: ScriptGrammar;
  readonly #pieces: Piece[] = [];
  #at = 0;

  constructor(text: string, name: string, grammar: ScriptGrammar) {
    this.#lines = text.replace(/\n$/, '').split('\n');
    this.#name = name;
    this.#grammar = grammar;
  }

  parse(): { pieces: Piece[]; sections: { name: string; commands: ScriptCommand[] }[] } {
    const sections: { name: string; commands: ScriptCommand[] }[] = [];
    if (!this.#grammar.sections) sections.push({ name: this.#name, commands: [] });
    while (this.#at < this.#lines.length) {
      const line = this.#line();
      if (line === '' || line.startsWith('#') || (this.#grammar.input && /^subtest\s/.test(line))) this.#keep(1);
      else if (this.#grammar.sections && line.startsWith('== ')) {
        sections.push({ name: line.slice(3), commands: [] });
        this.#keep(1);
      } else {
        const section = sections.at(-1);
        if (section === undefined)
          throw this.#wrong('a command comes before the first section; add a line "== name" above it');
        section.commands.push(this.#command());
      }
    }
    for (const { name, commands } of sections) {
      if (commands.length === 0) throw new TypeError(`${this.#name}: ${name} has no commands`);
    }
    return { pieces: this.#pieces, sections };
  }

  #command(): ScriptCommand {
    const begin = this.#at;
    let text = this.#line();
    this.#at += 1;
    while (text.endsWith('\\')) {
      text = `${text.slice(0, -1)} ${this.#line()}`;
      this.#at += 1;
    }
    const input: string[] = [];
    if (this.#grammar.input) {
      for (; this.#line() !== '----'; this.#at += 1) {
        if (this.#at >= this.#lines.length) {
          this.#at = begin;
          throw this.#wrong('the command has no ---- line before its expected output');
        }
        input.push(this.#lines[this.#at] ?? '');
      }
    }
    this.#pieces.push(this.#text(begin, this.#at));
    const expectedFrom = this.#at;
    const expected = this.#line() === '----' ? this.#expected() : this.#grammar.silent;
    if (expected === undefined) throw this.#wrong('the command has no ---- line before its expected output');
    const [name = '', ...words] = wordsOf(text);
    const command = { name, args: new ScriptArgs(words), input: input.join('\n'), expected, line: begin + 1 };
    this.#pieces.push({ command, expectation: this.#text(expectedFrom, this.#at) });
    return command;
  }

  #expected(): string {
    this.#at += 1;
    const open = this.#line() === '----';
    if (open) this.#at += 1;
    const lines: string[] = [];
    const isOver = (): boolean =>
      open ? this.#line() === '----' && this.#lines[this.#at + 1]?.trimEnd() === '----' : this.#line() === '';
    for (; !isOver(); this.#at += 1) {
      if (this.#at < this.#lines.length) lines.push(this.#lines[this.#at] ?? '');
      else if (open) throw this.#wrong('output that starts with two ---- lines must end with two ---- lines');
      else break;
    }
    if (open) this.#at += 2;
    return normalised(lines.map((line) => `${line}\n`).join(''), this.#grammar);
  }

  /** Returns the current line, or `''` after the last. */
  #line(): string {
    return (this.#lines[this.#at] ?? '').trimEnd();
  }

  #keep(lines: number): void {
    this.#pieces.push(this.#text(this.#at, this.#at + lines));
    this.#at += lines;
  }

  #text(from: number, to: number): string {
    return this.#lines
      .slice(from, to)
      .map((line) => `${line}\n`)
      .join('');
  }

  #wrong(what: string): TypeError {
    return new TypeError(`${this.#name}:${this.#at + 1}: ${what}`);
  }
}
