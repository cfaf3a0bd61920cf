import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import type { LogFields, Logger } from '@tikv-client/runtime';
import type { Secrets } from '@tikv-client/sql-session/internal';
import type { logLevels } from '../config/settings.js';
import { identifiers } from './mask-result.js';
import { UsageError } from './usage-error.js';

export interface LogOptions {
  /** The base name. The files of `harness.log` are `harness.1.log`, `harness.2.log` and so on. */
  readonly file: string;
  readonly level: (typeof logLevels)[number];
  /** The size at which the next file starts, such as `10m`. */
  readonly size: string;
}

/** Older files that are kept besides the current one. */
const keptFiles = 5;

/** Opens a rotating log of JSON lines, with secrets masked in every field. Throws UsageError. */
export async function openLog(
  { file, level, size }: LogOptions,
  secrets: Secrets,
): Promise<{ logger: Logger; close(): Promise<void> }> {
  const [{ default: pino }, { default: roll }] = await Promise.all([import('pino'), import('pino-roll')]);
  let stream: Awaited<ReturnType<typeof roll>>;
  try {
    mkdirSync(dirname(file), { recursive: true });
    stream = await roll({ file, size, limit: { count: keptFiles } });
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw new UsageError(`--log-file: ${file} cannot be written (${code ?? message})`, { cause: error });
  }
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
    close: () =>
      new Promise((resolve, reject) => {
        stream.once('close', () => resolve());
        stream.once('error', reject);
        stream.end();
      }),
  };
}
