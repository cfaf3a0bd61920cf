import type { LogFields } from '@tikv-client/runtime';
import type { Flag } from './flag.js';
import { isTrue } from './parse-flags.js';
import { listOf } from './urls.js';

/** Returns the flags that are not empty, including defaults, as log fields. As in etcd, they have the flags' names. */
export function settingsOf<Name extends string>(
  flags: Readonly<Record<Name, Flag>>,
  values: Readonly<Record<NoInfer<Name>, string>>,
): LogFields {
  const fields = Object.entries<Flag>(flags)
    .filter(([name]) => values[name as Name] !== '')
    .map(([name, flag]) => [name, readable(values[name as Name], flag)]);
  return Object.fromEntries(fields) as LogFields;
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
