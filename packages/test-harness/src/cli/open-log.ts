import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import type { LogFields, Logger } from '@tikv-client/runtime';
import type { Secrets } from '@tikv-client/sql-session/internal';
import { resolveConfig } from '../config/resolve-config.js';
import type { Given } from '../config/resolve-config.js';
import type { Settings } from '../config/setting.js';
import { logSettings } from '../config/settings.js';
import type { logLevels } from '../config/settings.js';
import { UsageError } from './io.js';
import { identifiers } from './mask-result.js';

export interface LogOptions {
  /** Its name gets a number: `harness.log` is `harness.1.log`, and the next one `harness.2.log`. */
  readonly file: string;
  readonly level: (typeof logLevels)[number];
  /** Of one file, as `10m`. */
  readonly size: string;
}

interface LogRequest {
  readonly given: Given;
  /** All that a configuration file may hold. */
  readonly known: Settings;
  readonly command: string;
  /** Masked in every field. */
  readonly secrets: Secrets;
}

/** Files that are kept beside the one that is written. */
const kept = 5;

/** Does the work with a log, where the settings name a file for one. */
export async function withLog(
  { given, known, command, secrets }: LogRequest,
  work: (log: Logger | undefined) => Promise<number>,
): Promise<number> {
  const { 'log.file': file, 'log.level': level, 'log.size': size } = resolveConfig(logSettings, given, known).values;
  if (file === undefined) return work(undefined);
  const log = await openLog({ file, level, size }, secrets);
  const { logger } = log;
  logger.info('begin', { command });
  try {
    const exitCode = await work(logger);
    logger.info('end', { exitCode });
    return exitCode;
  } catch (error) {
    logger.error('end', { error: String(error) });
    throw error;
  } finally {
    await log.close();
  }
}

/** A log of JSON lines in files that follow each other. Throws UsageError where they cannot be written. */
async function openLog(
  { file, level, size }: LogOptions,
  secrets: Secrets,
): Promise<{ logger: Logger; close(): Promise<void> }> {
  const [{ default: pino }, { default: roll }] = await Promise.all([import('pino'), import('pino-roll')]);
  let stream: Awaited<ReturnType<typeof roll>>;
  try {
    mkdirSync(dirname(file), { recursive: true });
    stream = await roll({ file, size, limit: { count: kept } });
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
