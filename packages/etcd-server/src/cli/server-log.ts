import type { Clock, LogFields, Logger } from '@tikv-client/runtime';

const weights = { debug: 0, info: 1, warn: 2, error: 3, panic: 4, fatal: 4 } as const;
export type ServerLogLevel = keyof typeof weights;
/** Further names that etcd's logger accepts. */
const otherNames = new Map([
  ['warning', 'warn'],
  ['dpanic', 'panic'],
]);

/** The level of a name in any case, as etcd reads it: `INFO` is what many variables say. Undefined when there is none. */
export function serverLogLevel(name: string): ServerLogLevel | undefined {
  const level = otherNames.get(name.toLowerCase()) ?? name.toLowerCase();
  return Object.hasOwn(weights, level) ? (level as ServerLogLevel) : undefined;
}

export interface ServerLogOptions {
  readonly write: (line: string) => void;
  readonly clock: Clock;
  readonly level: ServerLogLevel;
  /** `json`: one object per line, with etcd's field names `level`, `ts`, `caller` and `msg`. `console`: for people. */
  readonly format: 'json' | 'console';
  /** The command, which lines name as their `caller`. @default 'etcd-raft' */
  readonly command?: string | undefined;
}

export interface ServerLogger extends Logger {
  fatal(message: string, fields?: LogFields): void;
}

/** The log of the command, in the form that programs which read etcd's expect. */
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
