// A user's Jest test in a project where an override has replaced `etcd3`. The global `server` is the path of
// `etcd-raft`'s build.
const { Etcd3, EtcdLockFailedError } = require('etcd3');
const { onceEvent, toBuffer } = require('etcd3/lib/util');

const { createEtcdCluster } = require(globalThis.server);

test('keys, watches and locks work in the sandbox', async () => {
  const cluster = await createEtcdCluster();
  const client = new Etcd3({ hosts: [...cluster.endpoints] });
  try {
    const watcher = await client.watch().key('color').create();
    const [{ value }] = await Promise.all([onceEvent(watcher, 'put'), client.put('color').value('blue').exec()]);
    expect(value).toEqual(toBuffer('blue'));
    expect(await client.get('color').buffer()).toBeInstanceOf(Buffer);
    await client.lock('job').do(() => expect(client.lock('job').acquire()).rejects.toThrow(EtcdLockFailedError));
  } finally {
    client.close();
    await cluster.close();
  }
});

test('the inner modules have the classes of the main entry', () => {
  expect(require('etcd3/lib/errors').EtcdLockFailedError).toBe(EtcdLockFailedError);
  expect(require('etcd3/lib/rpc').KVClient).toBe(require('etcd3').KVClient);
});

test('an export can be replaced by a spy or an automatic mock', () => {
  const spy = jest.spyOn(require('etcd3'), 'Etcd3').mockImplementation(() => ({ isStub: true }));
  expect(new (require('etcd3').Etcd3)().isStub).toBe(true);
  spy.mockRestore();
  expect(jest.isMockFunction(new (jest.createMockFromModule('etcd3').Etcd3)().get)).toBe(true);
});
