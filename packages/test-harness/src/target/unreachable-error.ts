/** A real cluster cannot be reached, or denies access. */
export class UnreachableError extends Error {
  override readonly name = 'UnreachableError';

  constructor(system: 'tikv' | 'etcd', addresses: readonly string[], cause: unknown) {
    const server = system === 'tikv' ? 'PD' : 'etcd';
    const where = addresses.join(', ');
    const reason = cause instanceof Error ? cause.message : String(cause);
    const isDenied = /user name is empty|authentication failed|permission denied/.test(reason);
    const advice = /may (speak|use|require) TLS/.test(reason)
      ? 'if it uses TLS, pass its CA certificate with --ca'
      : 'check that --target has the address and client port of a running server';
    super(
      isDenied
        ? `etcd at ${where} denied access: check --user and the password, and that the user may read and write (${reason})`
        : `cannot connect to ${server} at ${where}: ${advice} (${reason})`,
      { cause },
    );
  }
}
