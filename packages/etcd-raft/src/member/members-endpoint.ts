import type { Replicator } from '@tikv-client/raft-node';
import type { HttpHandler } from '@tikv-client/transport';

/** Serves the member list as JSON at `/members`, as etcd does on its peer port. Other requests go to `fallback`. */
export function withMemberList(
  fallback: HttpHandler,
  replicator: Pick<Replicator<unknown>, 'members' | 'status'>,
): HttpHandler {
  return (request) => {
    if (request.method !== 'GET' || request.url.split('?', 1)[0] !== '/members') return fallback(request);
    const members = replicator.members.map(({ id, peerUrls, isLearner, name, clientUrls }) => {
      const rest = JSON.stringify({
        peerURLs: peerUrls,
        isLearner: isLearner || undefined,
        name: name || undefined,
        clientURLs: clientUrls.length > 0 ? clientUrls : undefined,
      });
      // A 64-bit ID does not fit in a JavaScript number.
      return `{"id":${id},${rest.slice(1)}`;
    });
    const headers = {
      'content-type': 'application/json',
      'x-etcd-cluster-id': replicator.status.clusterId.toString(16),
    };
    return { status: 200, headers, body: `[${members.join()}]\n` };
  };
}
