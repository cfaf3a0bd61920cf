import { stat } from 'node:fs';
import { types } from 'node:util';
import { expect, it } from 'vitest';
import { DeadlineExceededError } from './attempts.js';
import { withCallerStack, withOuterCallerStack } from './caller-stack.js';
import { ClosedError } from './usage-errors.js';

/** Rejects in an I/O callback, as a call does when its response arrives. */
const failLater = (error: Error) => new Promise<never>((_resolve, reject) => stat('.', () => reject(error)));
const errorOf = (call: Promise<void>) =>
  call.then(
    () => expect.unreachable(),
    (error: unknown) => error as Error,
  );

async function signUp(call: Promise<unknown>): Promise<void> {
  await call;
}

async function checkOut(call: Promise<unknown>): Promise<void> {
  await call;
}

it('names only its own caller when one error fails two calls', async () => {
  const attempts = [{ kind: undefined, reason: new Error('busy'), time: 1 }];
  const shared = failLater(new DeadlineExceededError({ what: 'get', attempts }));
  const [first, second] = await Promise.all([
    errorOf(signUp(withCallerStack(shared))),
    errorOf(checkOut(withCallerStack(shared))),
  ]);
  expect([first, second].map(({ stack }) => stack?.match(/signUp|checkOut/g))).toEqual([['signUp'], ['checkOut']]);
  expect(second).toBeInstanceOf(DeadlineExceededError);
  expect(second.constructor).toBe(DeadlineExceededError);
  expect(types.isNativeError(second)).toBe(true);
  expect(JSON.stringify(second)).toBe(JSON.stringify(first));
});

it("leaves the application's errors and a signal's reason unchanged", async () => {
  const reason = new ClosedError('server');
  for (const error of [new Error('mine'), reason]) {
    const { stack } = error;
    expect(await errorOf(signUp(withCallerStack(failLater(error), { signal: AbortSignal.abort(reason) })))).toBe(error);
    expect(error.stack).toBe(stack);
  }
});

it('keeps the identity and the frames of an error that passed through a callback', async () => {
  const inner = await errorOf(signUp(withCallerStack(failLater(new ClosedError('client')))));
  expect(await errorOf(checkOut(withOuterCallerStack(failLater(inner))))).toBe(inner);
  expect(inner.stack).toMatch(/signUp[^]*checkOut/);
});
