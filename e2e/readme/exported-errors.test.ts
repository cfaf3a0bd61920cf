import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const packages = join(import.meta.dirname, '../../packages');
const read = (...path: string[]) => readFileSync(join(packages, ...path), 'utf8');
/** `etcd3` has the exports of the package that it replaces, and `tikv-cli` prints its errors. */
const exempt = ['etcd3', 'tikv-cli'];
/** This part of `backoff` is internal. Its errors reach users through `txnkv` and `etcd-client`. */
const transactionLoop = 'retry-transaction.ts';
const requestPath = ['backoff', 'pd-client', 'region-cache', 'region-request', 'resource-control', 'rpc'];
const passesOn: Record<string, string[]> = {
  admin: requestPath,
  connection: requestPath,
  rawkv: requestPath,
  txnkv: requestPath,
};

function namesFromErrors(text: string) {
  const lists = text.matchAll(/port \{([^}]*)\} from '@tikv-client\/errors'/g);
  return [...lists].flatMap(([, names]) => names!.match(/\w+Error\b/g) ?? []);
}

function thrownBy(name: string) {
  return readdirSync(join(packages, name, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test)\.ts$/.test(file) && file !== transactionLoop)
    .map((file) => read(name, 'src', file))
    .flatMap((text) => namesFromErrors(text).filter((error) => text.includes(`new ${error}(`)));
}

test('each package exports the shared error classes that it throws', () => {
  for (const name of ['txnkv', 'etcd-client'])
    expect(namesFromErrors(read(name, 'src/index.ts'))).toContain('NestedTransactionError');
  expect(thrownBy('txnkv')).toContain('UndeterminedError');
  const missing = readdirSync(packages)
    .filter((name) => !exempt.includes(name))
    .flatMap((name) =>
      [...new Set([name, ...(passesOn[name] ?? [])].flatMap(thrownBy))]
        .filter((error) => !namesFromErrors(read(name, 'src/index.ts')).includes(error))
        .map((error) => `${name}: ${error}`),
    );
  expect(missing).toEqual([]);
});
