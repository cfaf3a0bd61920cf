import type { Clock, LogFields, Logger } from '@tikv-client/runtime';

const weights = { debug: 0, info: 1, warn: 2, error: 3, panic: 4, fatal: 4 } as const;
export type ServerLogLevel = keyof typeof weights;
/** Further names that etcd's logger accepts. */
const otherNames = new Map([
  ['warning', 'warn'],
  ['dpanic', 'panic'],
]);

/** Parses a level name case-insensitively, as etcd does. Returns `undefined` for an unknown name. */
export function serverLogLevel(name: string): ServerLogLevel | undefined {
  const level = otherNames.get(name.toLowerCase()) ?? name.toLowerCase();
  return Object.hasOwn(weights, level) ? (level as ServerLogLevel) : undefined;
}

export interface ServerLogOptions {
  readonly write: (line: string) => void;
  readonly clock: Clock;
  readonly level: ServerLogLevel;
  /**
   * `json` writes one object per line, with etcd's fields `level`, `ts`, `caller` and `msg`. `console` is
   * human-readable.
   */
  readonly format: 'json' | 'console';
  /** The command name in the `caller` field. @default 'etcd-raft' */
  readonly command?: string | undefined;
}

export interface ServerLogger extends Logger {
  fatal(message: string, fields?: LogFields): void;
}

/** Creates a logger that writes etcd's log format. */
export function createServerLog({
  write,
  clock,
  level,
  format,
  command = 'etcd-raft',
}: ServerLogOptions): ServerLogger {
  const caller = `${command}/server`;
  const at =
    (lineLevel: ServerLogLevel) =>
    (message: string, fields: LogFields = {}): void => {
      if (weights[lineLevel] < weights[level]) return;
      const ts = new Date(clock.now()).toISOString().replace('Z', '000Z');
      const line =
        format === 'json'
          ? JSON.stringify({ level: lineLevel, ts, caller, msg: message, ...fields }, plain)
          : [ts, lineLevel, caller, message, ...consoleFields(fields)].join('\t');
      write(`${line}\n`);
    };
  return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error'), fatal: at('fatal') };
}

function consoleFields(fields: LogFields): string[] {
  return Object.keys(fields).length === 0 ? [] : [JSON.stringify(fields, plain)];
}

function plain(_name: string, value: unknown): unknown {
  if (typeof value === 'bigint') return value.toString();
  return value instanceof Error ? value.message : value;
}
