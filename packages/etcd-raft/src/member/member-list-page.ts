import type { Replicator } from '@tikv-client/raft-node';
import type { HttpHandler } from '@tikv-client/transport';

/** Adds what etcd serves on the port for members: `/members`, who they are, as a client without gRPC can read it. */
export function withMemberList(
  pages: HttpHandler,
  replicator: Pick<Replicator<unknown>, 'members' | 'status'>,
): HttpHandler {
  return (request) => {
    if (request.method !== 'GET' || request.url.split('?', 1)[0] !== '/members') return pages(request);
    const members = replicator.members.map(({ id, peerUrls, isLearner, name, clientUrls }) => {
      const rest = JSON.stringify({
        peerURLs: peerUrls,
        isLearner: isLearner || undefined,
        name: name || undefined,
        clientURLs: clientUrls.length > 0 ? clientUrls : undefined,
      });
      // Ids have 64 bits.
      return `{"id":${id},${rest.slice(1)}`;
    });
    const headers = {
      'content-type': 'application/json',
      'x-etcd-cluster-id': replicator.status.clusterId.toString(16),
    };
    return { status: 200, headers, body: `[${members.join()}]\n` };
  };
}
