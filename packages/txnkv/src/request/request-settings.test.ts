import { commands, kvrpcpb } from '@tikv-client/kvproto';
import type { RpcInterceptor } from '@tikv-client/region-request';
import { describe, expect, test } from 'vitest';
import { checkRequestSettings, withRequestSettings } from './request-settings.js';
import type { RequestSettings } from './request-settings.js';
import type { TxnRequester } from './txn-requester.js';

/** The options that reach the inner requester when a transaction with these settings sends a request. */
async function sent(settings: RequestSettings, own: object = {}) {
  const seen: { context?: object; interceptors?: RpcInterceptor }[] = [];
  const inner = { send: async (_command: unknown, _request: unknown, options: object) => void seen.push(options) };
  const components = { requester: inner as unknown as TxnRequester };
  const outer = withRequestSettings(components, settings);
  const options = { deadline: 1, operation: 'get', ...own } as never;
  await outer.requester.send(commands.KvGet, {} as never, options, () => undefined);
  return { isSame: outer === components, ...seen[0] };
}

describe('settings of all requests of a transaction', () => {
  test('no settings, or only defaults, leave requests unchanged', async () => {
    expect(await sent({})).toMatchObject({ isSame: true });
    expect(await sent({ priority: 'normal', interceptors: [] })).toMatchObject({ isSame: true });
  });

  test('context fields are added, and those of the request take precedence', async () => {
    const tag = new Uint8Array([1]);
    const settings = { priority: 'high', resourceGroup: 'g', resourceGroupTag: tag, context: { taskId: 1n } } as const;
    const { context } = await sent(settings, { context: { taskId: 2n } });
    expect(context).toMatchObject({
      priority: kvrpcpb.CommandPri.High,
      resourceControlContext: { resourceGroupName: 'g' },
      resourceGroupTag: tag,
      taskId: 2n,
    });
  });

  test('the first interceptor is the outermost, and the request’s own is the innermost', async () => {
    const order: string[] = [];
    const layer = (name: string): RpcInterceptor => ({
      name,
      intercept: async (call, next) => {
        order.push(name);
        return next(call);
      },
    });
    const { interceptors } = await sent({ interceptors: [layer('a'), layer('b')] }, { interceptors: layer('own') });
    await interceptors?.intercept({} as never, async () => ({}) as never);
    expect(order).toEqual(['a', 'b', 'own']);
  });

  test.each([
    ['priority', 'urgent'],
    ['priority', 1],
    ['resourceGroup', ''],
    ['resourceGroup', 5],
    ['resourceGroupTag', 'tag'],
    ['interceptors', {}],
    ['interceptors', [{}, null]],
    ['context', null],
    ['context', 'x'],
  ])('%s: %o is rejected, and the error names the setting', (name, value) => {
    expect(() => checkRequestSettings({ [name]: value })).toThrow(expect.objectContaining({ field: name }) as Error);
  });
});
