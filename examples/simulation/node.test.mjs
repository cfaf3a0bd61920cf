import assert from 'node:assert/strict';
import { test } from 'node:test';
import { charge, chargeOnce, simulatePayments } from './payments.cjs';

test('a blind retry charges twice', { timeout: 60_000 }, async ({ signal }) => {
  await assert.rejects(simulatePayments(charge, signal), /charged 2 times/);
});

test('an idempotent retry charges once', { timeout: 60_000 }, async ({ signal }) => {
  await simulatePayments(chargeOnce, signal);
});
