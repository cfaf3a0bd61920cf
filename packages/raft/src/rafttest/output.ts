import type { RaftLogger } from '../logger.js';

const levels = ['DEBUG', 'INFO', 'WARN', 'ERROR', 'FATAL', 'NONE'];

/** The output of a command: its own text, and Raft's log lines at or above a level. The level `NONE` silences both. */
export class Output {
  level = 0;
  #text = '';
  readonly logger: RaftLogger = {
    debug: (line) => this.#log(0, line),
    info: (line) => this.#log(1, line),
    warn: (line) => this.#log(2, line),
    error: (line) => this.#log(3, line),
  };

  get silent(): boolean {
    return this.level === levels.length - 1;
  }

  setLevel(name: string): void {
    const level = levels.indexOf(name.toUpperCase());
    if (level < 0) throw new CommandError(`log levels must be either of [${levels.join(' ')}]`);
    this.level = level;
  }

  write(text: string): void {
    if (!this.silent) this.#text += text;
  }

  line(text: string): void {
    this.write(`${text}\n`);
  }

  #log(level: number, line: string): void {
    if (this.level <= level) this.line(`${levels[level]} ${line}`);
  }

  /** Indents the output of `print` by two spaces. */
  indented(print: () => void): void {
    const before = this.#text;
    this.#text = '';
    try {
      print();
    } finally {
      const lines = this.#text.replace(/\n$/, '').split('\n');
      this.#text = before + (this.#text === '' ? '' : lines.map((line) => `  ${line}\n`).join(''));
    }
  }

  take(): string {
    const text = this.#text;
    this.#text = '';
    return text;
  }
}

/** A command failure, which is printed as the command's output. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
}
