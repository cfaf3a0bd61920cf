import { accessSync, constants, statSync } from 'node:fs';
import { unescape } from 'node:querystring';
import { messageOf } from '@tikv-client/runtime/internal';
import type { DataFolderOptions } from '@tikv-client/sql-test';
import { isUrl, parseS3Url } from '@tikv-client/sql-test/internal';
import type { Values } from '../../config/setting.js';
import type { runSettings } from '../../config/settings.js';
import type { CliIo } from '../io.js';
import { UsageError } from '../usage-error.js';

/** Checks `--data-folder` and `--server-data-folder`, and registers the credentials in them. Throws UsageError. */
export function planDataFolder(values: Values<typeof runSettings>, io: CliIo): DataFolderOptions {
  const { 'run.dataFolder': dataFolder, 'run.serverDataFolder': serverDataFolder } = values;
  for (const [flag, location] of Object.entries({
    'data-folder': dataFolder,
    'server-data-folder': serverDataFolder,
  })) {
    if (location === undefined) continue;
    // Tests put the location into a string literal, and masking stops at a quote or a space.
    if ((isUrl(location) ? /['"\\\s]/ : /'/).test(location))
      throw new UsageError(`--${flag}: must not contain quotes; in a URL, percent-encode them and any spaces`);
    io.secrets?.learn(location);
    // An error of the server or the bucket may quote a credential decoded, and without its name.
    for (const secret of Array.from(io.secrets ?? [])) io.secrets?.add(unescape(secret));
  }
  if (dataFolder === undefined) {
    if (serverDataFolder !== undefined) throw new UsageError('--server-data-folder: needs --data-folder');
  } else if (isUrl(dataFolder)) checkBucket(dataFolder);
  else checkDirectory(dataFolder);
  return { dataFolder, serverDataFolder };
}

function checkBucket(url: string): void {
  if (!/^s3:/i.test(url))
    throw new UsageError(
      '--data-folder: uploads only to s3://; mount other storage as a directory, and pass its URL as --server-data-folder',
    );
  try {
    parseS3Url(url);
  } catch (error) {
    throw new UsageError(`--data-folder: ${messageOf(error)}`);
  }
}

function checkDirectory(path: string): void {
  try {
    accessSync(path, constants.W_OK);
    if (statSync(path, { bigint: true }).isDirectory()) return;
  } catch {
    // Reported below.
  }
  throw new UsageError(`--data-folder: ${path} is not a writable directory`);
}
