import type { HttpRequest, HttpResponse } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { withMemberList } from './members-endpoint.js';

test('members are listed in the format of etcd', async () => {
  const replicator = {
    status: { clusterId: 0xcb611ad08a765480n },
    members: [
      {
        id: 11046527456118344142n,
        name: 'a',
        peerUrls: ['http://a:2380'],
        clientUrls: ['http://a:2379'],
        isLearner: false,
      },
      { id: 2n, name: '', peerUrls: ['http://b:2380'], clientUrls: [], isLearner: true },
    ],
  } as unknown as Parameters<typeof withMemberList>[1];
  const missing: HttpResponse = { status: 404, headers: {}, body: '' };
  const page = withMemberList(() => missing, replicator);
  const get = (url: string) => page({ method: 'GET', url } as HttpRequest);
  expect(await get('/members')).toEqual({
    status: 200,
    headers: { 'content-type': 'application/json', 'x-etcd-cluster-id': 'cb611ad08a765480' },
    body:
      '[{"id":11046527456118344142,"peerURLs":["http://a:2380"],"name":"a","clientURLs":["http://a:2379"]},' +
      '{"id":2,"peerURLs":["http://b:2380"],"isLearner":true}]\n',
  });
  expect(await get('/member')).toBe(missing);
});
