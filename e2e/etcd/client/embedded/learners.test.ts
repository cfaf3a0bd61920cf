import { afterEach, beforeEach, expect, test } from 'vitest';
import { EmbeddedEtcd } from '../embedded-etcd.js';

let etcd: EmbeddedEtcd;
beforeEach(async () => {
  etcd = await EmbeddedEtcd.start({ members: 1, withUsers: true });
});
afterEach(() => etcd.close());

test('a follower promotes a learner only for root (etcd-io/etcd#20757)', async () => {
  const { auth } = etcd.client();
  for (const user of ['root', 'app']) await auth.addUser(user, 'secret');
  await auth.addRole('root');
  await auth.grantRole('root', 'root');
  await auth.enable();
  const follower = await etcd.cluster.addMember();
  await etcd.cluster.addMember({ isLearner: true });
  const { endpoint } = etcd.cluster.members.find(({ name }) => name === follower)!;
  const { id } = etcd.cluster.members.find(({ isLearner }) => isLearner)!;
  const as = (user?: string) => etcd.client({ endpoints: [endpoint], ...(user && { user, password: 'secret' }) });
  await expect(as('app').members.promote(id)).rejects.toMatchObject({ kind: 'permissionDenied' });
  await expect(as().members.promote(id)).rejects.toThrow('user name is empty');
  const members = await as('root').members.promote(id);
  expect(members.find((member) => member.id === id)?.isLearner).toBe(false);
});
