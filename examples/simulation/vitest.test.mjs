import { expect, test } from 'vitest';
import { charge, chargeOnce, simulatePayments } from './payments.cjs';

test('a blind retry charges twice', { timeout: 60_000 }, async ({ signal }) => {
  await expect(simulatePayments(charge, signal)).rejects.toThrow('charged 2 times');
});

test('an idempotent retry charges once', { timeout: 60_000 }, async ({ signal }) => {
  await simulatePayments(chargeOnce, signal);
});
