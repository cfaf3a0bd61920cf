// Independent Moleculer applications, each with two brokers that find each other only through etcd.
import assert from 'node:assert/strict';
import { ServiceBroker } from 'moleculer';

const nodes = ['left', 'right'];

export async function start(hosts) {
  const applications = new Map();
  return {
    async open({ instance }) {
      applications.set(instance, await Promise.all(nodes.map((node) => startBroker(hosts, instance, node))));
    },
    async use({ instance }) {
      const [left, right] = applications.get(instance);
      assert.deepEqual([await left.call('right.name'), await right.call('left.name')], ['right', 'left']);
    },
    async close({ instance }) {
      await Promise.all(applications.get(instance).map((broker) => broker.stop()));
    },
  };
}

async function startBroker(hosts, instance, node) {
  const broker = new ServiceBroker({
    namespace: `app${instance}`,
    nodeID: node,
    logger: false,
    // It carries calls within this process. Discovery does not use it.
    transporter: 'Fake',
    heartbeatInterval: 2,
    // This is the TTL of the heartbeat's lease, so each application loses its lease at another moment of an outage.
    heartbeatTimeout: 6 + 2 * instance,
    registry: { discoverer: { type: 'Etcd3', options: { etcd: { hosts } } } },
  });
  broker.createService({ name: node, actions: { name: () => node } });
  await broker.start();
  return broker;
}
