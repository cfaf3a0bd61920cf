import type { LogFields, Logger } from '@tikv-client/runtime';
import type { Secrets } from '@tikv-client/sql-session/internal';
import type { logLevels } from '../config/settings.js';
import { identifiers } from './mask-result.js';
import { NumberedLog } from './numbered-log.js';
import { UsageError } from './usage-error.js';

export interface LogOptions {
  /** The base name. The files of `harness.log` are `harness.1.log`, `harness.2.log` and so on. */
  readonly file: string;
  readonly level: (typeof logLevels)[number];
  /** The size at which the next file starts, such as `10m`. */
  readonly size: string;
}

const unitBytes: Readonly<Record<string, number>> = { k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 };

/** Opens a rotating log of JSON lines, with secrets masked in every field. Throws UsageError. */
export async function openLog(
  { file, level, size }: LogOptions,
  secrets: Secrets,
): Promise<{ logger: Logger; close(): void }> {
  const { default: pino } = await import('pino');
  const maxBytes = Number.parseFloat(size) * (unitBytes[size.slice(-1)] ?? 1);
  const stream = orUsageError(file, () => new NumberedLog(file, maxBytes));
  const log = pino(
    {
      level,
      base: null,
      messageKey: 'message',
      timestamp: () => `,"time":"${new Date().toISOString()}"`,
      formatters: { level: (label) => ({ level: label }) },
    },
    stream,
  );
  const at =
    (name: LogOptions['level']) =>
    (message: string, fields: LogFields = {}): void => {
      if (log.isLevelEnabled(name)) log[name](secrets.maskFields(fields, identifiers), secrets.mask(message));
    };
  return {
    logger: { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') },
    close: () => orUsageError(file, () => stream.close()),
  };
}

function orUsageError<T>(file: string, access: () => T): T {
  try {
    return access();
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw new UsageError(`--log-file: ${file} cannot be written (${code ?? message})`, { cause: error });
  }
}
