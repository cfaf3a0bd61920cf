// A user's Jest test in a project where an override has replaced `etcd3`. The global `server` is the path of
// `etcd-raft`'s build.
const events = require('node:events');
const { Etcd3, EtcdLockFailedError } = require('etcd3');

const { createEtcdCluster } = require(globalThis.server);

test('keys, watches and locks work in the sandbox', async () => {
  const cluster = await createEtcdCluster();
  const client = new Etcd3({ hosts: [...cluster.endpoints] });
  try {
    const watcher = await client.watch().key('color').create();
    const [[{ value }]] = await Promise.all([events.once(watcher, 'put'), client.put('color').value('blue').exec()]);
    expect(value).toEqual(Buffer.from('blue'));
    expect(await client.get('color').buffer()).toBeInstanceOf(Buffer);
    await client.lock('job').do(() => expect(client.lock('job').acquire()).rejects.toThrow(EtcdLockFailedError));
  } finally {
    client.close();
    await cluster.close();
  }
});
