import { commands } from '@tikv-client/kvproto';
import type { HealthQuestion } from '@tikv-client/region-cache';
import type { StoreRpc } from '@tikv-client/rpc';
import type { Clock } from '@tikv-client/runtime';

/** Timeout of one request (client-go: locate, health feedback). */
const timeoutMs = 2000;

/** Returns a function that queries a store's slow score. */
export function healthFeedbackQuery(rpc: Pick<StoreRpc, 'send'>, clock: Clock): HealthQuestion {
  return async (address) =>
    new Promise((resolve) => {
      const request = commands.GetHealthFeedback.request.fromPartial({});
      const options = { deadline: clock.monotonic() + timeoutMs };
      rpc.send(address, commands.GetHealthFeedback, request, options, (_, response) => {
        resolve(response?.healthFeedback?.slowScore);
      });
    });
}
