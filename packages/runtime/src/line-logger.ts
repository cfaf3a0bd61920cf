import { types } from 'node:util';
import type { Clock } from './clock.js';
import type { LogFields, Logger } from './logger.js';

/** A log level. The levels are listed in order of increasing severity. */
export type LogLevel = 'debug' | 'info' | 'warn' | 'error';

/** Options of `createLineLogger`. */
export interface LineLoggerOptions {
  /** The function that receives each line, including its line feed. */
  readonly write: (line: string) => void;
  /** The clock for timestamps. */
  readonly clock: Clock;
  /** The minimum level to log. @default 'info' */
  readonly level?: LogLevel | undefined;
  /**
   * The output format. `json` writes one object per line, with `time`, `level`, `message` and the fields. `text` is for
   * reading in a terminal.
   * @default 'json'
   */
  readonly format?: 'json' | 'text' | undefined;
  /** Fields to add to every line. */
  readonly fields?: LogFields | undefined;
}

const weights: Readonly<Record<LogLevel, number>> = { debug: 0, info: 1, warn: 2, error: 3 };

/**
 * Creates a logger that writes one line per message.
 * @example
 * ```ts
 * const logger = createLineLogger({ write: (line) => process.stderr.write(line), clock: systemClock });
 * logger.info('connected', { address: 'pd-0:2379' });
 * ```
 */
export function createLineLogger(options: LineLoggerOptions): Logger {
  const { write, clock, level = 'info', format = 'json', fields: common } = options;
  const line = format === 'json' ? jsonLine : textLine;
  const at = (lineLevel: LogLevel) =>
    weights[lineLevel] < weights[level]
      ? () => {}
      : (message: string, fields?: LogFields) =>
          write(`${line(isoTime(clock.now()), lineLevel, message, { ...common, ...fields })}\n`);
  return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') };
}

function jsonLine(time: string, level: LogLevel, message: string, fields: LogFields): string {
  return JSON.stringify({ time, level, message, ...fields }, plainValue);
}

function textLine(time: string, level: LogLevel, message: string, fields: LogFields): string {
  const pairs = Object.entries(fields).map(([name, value]) => ` ${name}=${textValue(value)}`);
  return `${time} ${level.toUpperCase().padEnd(5)} ${message}${pairs.join('')}`;
}

function textValue(value: unknown): string {
  const plain = typeof value === 'string' ? value : JSON.stringify(value, plainValue);
  if (plain === undefined) return 'undefined';
  return /[\s"=]/.test(plain) && typeof value === 'string' ? JSON.stringify(plain) : plain;
}

/**
 * Converts values that JSON cannot represent: bigints to decimal strings, bytes to upper-case hex, and errors to their
 * name, code, message and cause.
 */
function plainValue(_name: string, value: unknown): unknown {
  if (typeof value === 'bigint') return value.toString();
  if (types.isUint8Array(value)) return Buffer.from(value).toString('hex').toUpperCase();
  if (value instanceof Error) return errorFields(value);
  // A Buffer's toJSON has run before the replacer sees it.
  if (isBufferJson(value)) return Buffer.from(value.data).toString('hex').toUpperCase();
  return value;
}

function errorFields(error: Error): LogFields {
  const { code } = error as { readonly code?: unknown };
  return {
    name: error.name,
    ...(code === undefined ? {} : { code }),
    message: error.message,
    ...(error.cause === undefined ? {} : { cause: error.cause }),
  };
}

function isBufferJson(value: unknown): value is { readonly data: number[] } {
  return typeof value === 'object' && value !== null && 'type' in value && value.type === 'Buffer' && 'data' in value;
}

function isoTime(ms: number): string {
  return new Date(ms).toISOString();
}
