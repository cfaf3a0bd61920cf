import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

const run = promisify(execFile);
/** A cluster without authentication ignores these credentials. */
const asRoot = ['--user', 'root:secret'];
/** An election takes a second or two, but the machine may be heavily loaded. */
const timeoutMs = 60_000;

/**
 * Returns a follower, or the leader if it is the only member. Waits until there is a leader and the cluster is healthy.
 */
export async function followerOf(etcdctl: string, endpoints: readonly string[]): Promise<string> {
  return until(endpoints, async () => {
    const leader = await leaderNow(etcdctl, endpoints);
    const isHealthy = await run(etcdctl, ['endpoint', 'health', ...asRoot, '--endpoints', endpoints.join(',')]).then(
      () => true,
      () => false,
    );
    return isHealthy && leader !== undefined ? (endpoints.find((other) => other !== leader) ?? leader) : undefined;
  });
}

/** Returns the leader, waiting until there is one. */
export async function leaderOf(etcdctl: string, endpoints: readonly string[]): Promise<string> {
  return until(endpoints, () => leaderNow(etcdctl, endpoints));
}

async function until(endpoints: readonly string[], poll: () => Promise<string | undefined>): Promise<string> {
  for (const end = Date.now() + timeoutMs; Date.now() < end;) {
    const found = await poll();
    if (found !== undefined) return found;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  throw new Error(`no leader among ${endpoints.join(', ')}`);
}

async function leaderNow(etcdctl: string, endpoints: readonly string[]): Promise<string | undefined> {
  const args = ['endpoint', 'status', '-w', 'json', ...asRoot, '--endpoints', endpoints.join(',')];
  // The command fails if a member does not respond, but still prints the status of the others.
  const { stdout } = await run(etcdctl, args).catch((error: { readonly stdout?: string }) => error);
  // Ids have 64 bits, so they are compared as text.
  for (const status of (stdout ?? '').split('"Endpoint":').slice(1)) {
    const id = /"member_id":(\d+)/.exec(status)?.[1];
    if (id !== undefined && id === /"leader":(\d+)/.exec(status)?.[1]) return /"([^"]+)"/.exec(status)?.[1];
  }
  return undefined;
}
