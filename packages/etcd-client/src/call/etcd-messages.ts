// What etcd's error messages prove (etcd: `api/v3rpc/rpctypes/error.go`). The status code is not enough: etcd's gRPC
// proxy and its lock and election services pass all of these messages on with the code UNKNOWN.

/** Returns a test for a message that starts with one of the texts, after etcd's prefix. */
function startsWithAny(...texts: string[]): (message: string) => boolean {
  const pattern = new RegExp(`^(?:etcdserver|auth): (?:${texts.join('|')})`);
  return (message) => pattern.test(message);
}

/** Whether etcd rejected the request for a passing reason, before it proposed anything to Raft. */
export const isTransient = startsWithAny('no leader', 'not capable', 'too many requests');

/** Whether the member stopped waiting for the request, which may still be applied. */
export const isInterruption = startsWithAny(
  'request timed out',
  'request cancel',
  'leader changed',
  'server stopped',
  'context deadline exceeded',
);

/** Whether etcd rejected the request, and would reject it again. */
export const isRejection = startsWithAny(
  // Keys and leases
  'key is not provided',
  'key not found',
  '(?:value|lease) is provided',
  'too many operations in txn request',
  'duplicate key given in txn request',
  'invalid (?:client api version|sort option)',
  'request is too large',
  'mvcc: required revision',
  'mvcc: database space exceeded',
  'requested lease not found',
  'lease already exists',
  'too large lease TTL',
  // Users and roles
  'root user does not',
  '(?:user|role) name (?:already exists|not found|is empty)',
  'authentication (?:failed|is not enabled)',
  'permission (?:denied|not given)',
  '(?:role|permission) is not granted',
  'invalid auth management',
  // Members and maintenance
  'member (?:ID already exist|not found)',
  'Peer URLs already exists',
  're-configuration failed due to not enough started members',
  'given member URLs are invalid',
  'can only promote a learner member',
  'too many learner members',
  '(?:unhealthy|corrupt) cluster',
  'not leader',
  'bad leader transferee',
  '(?:wrong|invalid) downgrade target version',
  'cluster (?:ID mismatch|version not found during downgrade|has a downgrade job in progress)',
  'no inflight downgrade job',
);
