import { InvalidArgumentError } from '@tikv-client/errors';
import type { CallOptions } from '@tikv-client/runtime';
import { callOptionNames } from '../arguments/call-options.js';
import type { RequestSettings } from '../request/request-settings.js';
import { checkRequestSettings, requestSettingNames } from '../request/request-settings.js';

/** Options that control when and how fast a pipelined transaction flushes. */
export interface PipelinedOptions extends RequestSettings {
  /** Number of buffered keys needed for a flush. `flushBytes` must be reached too. @default 10000 */
  readonly flushKeys?: number | undefined;
  /** Buffered memory needed for a flush, in bytes. Each key counts about 300 bytes of overhead. @default 16 MiB */
  readonly flushBytes?: number | undefined;
  /** Bytes that may be buffered while a flush is in flight. Further writes wait for it. @default 32 MiB */
  readonly maxBufferedBytes?: number | undefined;
  /**
   * Fraction of the time without a flush, from 0 to less than 1. It leaves store capacity to other clients.
   * @default 0
   */
  readonly throttleRatio?: number | undefined;
}

/** Options of `beginPipelined`. */
export interface BeginPipelinedOptions extends CallOptions, PipelinedOptions {
  /** A pipelined transaction cannot be serializable, so a client with that default must pass `'snapshot'`. @default the client's */
  readonly isolation?: 'snapshot' | undefined;
}

/** The flush settings of `PipelinedOptions`, with the defaults filled in. */
export interface FlushSettings {
  readonly flushKeys: number;
  readonly flushBytes: number;
  readonly maxBufferedBytes: number;
  readonly throttleRatio: number;
}

const mib = 1024 * 1024;

/** client-go's defaults, except for `maxBufferedBytes`, where it allows 128 MiB. */
const defaults: FlushSettings = Object.freeze({
  flushKeys: 10_000,
  flushBytes: 16 * mib,
  maxBufferedBytes: 32 * mib,
  throttleRatio: 0,
});

export const beginPipelinedNames: ReadonlySet<string> = new Set([
  'isolation',
  ...callOptionNames,
  ...requestSettingNames,
  ...Object.keys(defaults),
]);

export function resolvePipelinedOptions(options: PipelinedOptions = {}): FlushSettings {
  checkRequestSettings(options);
  const settings: Record<string, number> = { ...defaults };
  for (const name of ['flushKeys', 'flushBytes', 'maxBufferedBytes'] as const) {
    const value: unknown = options[name] ?? defaults[name];
    if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 1) {
      throw InvalidArgumentError.of(`options.${name}`, 'an integer of at least 1', value);
    }
    settings[name] = value;
  }
  const throttleRatio: unknown = options.throttleRatio ?? 0;
  if (typeof throttleRatio !== 'number' || !(throttleRatio >= 0 && throttleRatio < 1)) {
    throw InvalidArgumentError.of('options.throttleRatio', 'a number from 0 to less than 1', throttleRatio);
  }
  return { ...(settings as unknown as FlushSettings), throttleRatio };
}
