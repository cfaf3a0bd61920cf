/** Discovery through another etcd cluster failed, and a retry with the same token would fail too. */
export class DiscoveryError extends Error {
  override readonly name = 'DiscoveryError';

  constructor(problem: string) {
    super(`failed to join discovery cluster (${problem})`);
  }
}
