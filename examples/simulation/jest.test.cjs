const { charge, chargeOnce, simulatePayments } = require('./payments.cjs');

// Jest gives a test no signal.
test('a blind retry charges twice', async () => {
  await expect(simulatePayments(charge, AbortSignal.timeout(60_000))).rejects.toThrow('charged 2 times');
}, 60_000);

test('an idempotent retry charges once', async () => {
  await simulatePayments(chargeOnce, AbortSignal.timeout(60_000));
}, 60_000);
