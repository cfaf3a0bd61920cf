// A payment that is retried after an error, with and without a bug, and the simulation that tells them apart.
const assert = require('node:assert/strict');
const { simulateTikv } = require('@tikv-client/app-simulator');
const { json } = require('tikv-client');

const chargesOf = (txn) => txn.prefix('charges/', json());

async function charge(txn, order) {
  chargesOf(txn).put(order, ((await chargesOf(txn).get(order)) ?? 0) + 1);
}

/** The fix: a commit that threw `UndeterminedError` may have been applied, so the retry has to look first. */
async function chargeOnce(txn, order) {
  if ((await chargesOf(txn).get(order)) === undefined) await charge(txn, order);
}

function simulatePayments(pay, signal) {
  return simulateTikv({
    signal,
    // These two options keep the example quick. Omit them to get 50 runs with every kind of fault.
    faults: ['lost-response'],
    seeds: 5,
    async run({ client, id }) {
      const attempt = () => client.runTransaction((txn) => pay(txn, `order-${id}`));
      await attempt().catch(attempt);
    },
    async check({ client }) {
      const charges = await client.runTransaction((txn) => chargesOf(txn).scan());
      for (const { key, value } of charges) assert.ok(value === 1, `${key} was charged ${value} times`);
    },
  });
}

module.exports = { charge, chargeOnce, simulatePayments };
