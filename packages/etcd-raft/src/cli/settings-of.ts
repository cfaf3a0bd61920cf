import type { LogFields } from '@tikv-client/runtime';
import type { Flag } from './flag.js';
import { flags } from './flags.js';
import type { FlagName } from './flags.js';
import { isTrue } from './parse-flags.js';
import { listOf } from './urls.js';

/** What nobody should find in a log. */
const secret: ReadonlySet<string> = new Set(['discovery-user', 'discovery-password']);

/** The flags that a member runs with, defaults too, under the names that etcd's log has for them: they are the flags'. */
export function settingsOf(values: Readonly<Record<FlagName, string>>): LogFields {
  const told = Object.entries(flags)
    .filter(([name]) => !secret.has(name) && values[name as FlagName] !== '')
    .map(([name, flag]) => [name, readable(values[name as FlagName], flag)]);
  return Object.fromEntries(told) as LogFields;
}

function readable(value: string, { kind }: Flag): unknown {
  switch (kind) {
    case 'integer':
    case 'signed integer':
      return Number(value);
    case 'boolean':
      return isTrue(value);
    case 'urls':
      return listOf(value);
    default:
      return value;
  }
}
