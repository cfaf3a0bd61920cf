// Maps the client's errors to HTTP responses.
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import {
  createTikvClient,
  DeadlineExceededError,
  InvalidArgumentError,
  KeyExistsError,
  TikvError,
  UndeterminedError,
} from 'tikv-client';

/** Returns the response that a service would send for the error. */
function advice(error: unknown): string {
  if (error instanceof InvalidArgumentError) return `400: ${error.field} must be ${error.limit}`;
  if (error instanceof KeyExistsError) return '409: it already exists';
  // The write may have been applied, or may be applied later, so a retry could apply it twice.
  if (error instanceof UndeterminedError) return `502: the outcome of ${error.operation} is not known`;
  if (error instanceof DeadlineExceededError) return '503: try again later';
  if (error instanceof TikvError) return `500: ${error.code}`;
  throw error;
}

export async function main(print: (line: string) => void): Promise<void> {
  const cluster = await createEmbeddedCluster({ stores: 1 });
  const client = await createTikvClient({ pd: cluster.pdEndpoints });
  const attempt = async (work: () => Promise<unknown>): Promise<string> => work().then(() => '200', advice);

  const register = (name: string): Promise<void> => {
    return client.runTransaction(async (txn) => txn.insert(`user/${name}`, 'registered'));
  };
  print(await attempt(() => register('ada')));
  print(await attempt(() => register('ada')));
  print(await attempt(async () => client.snapshot().then((snapshot) => snapshot.get(''))));

  await cluster.stopStore(1n);
  print(await attempt(() => client.raw.get('user/ada', { timeoutMs: 300 })));

  await client.close();
  await cluster.close();
}
