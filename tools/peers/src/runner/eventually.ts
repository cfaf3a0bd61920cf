/**
 * The timeout is long because the machine may be heavily loaded, and a killed program's lease may have to expire first.
 */
const timeoutMs = 90_000;
const pauseMs = 200;

/** Repeats `attempt` while it rejects or returns false. Rejects with the last reason on timeout. */
export async function eventually(what: string, attempt: () => Promise<boolean>): Promise<void> {
  let reason = 'the condition never held';
  for (const end = Date.now() + timeoutMs; Date.now() < end;) {
    try {
      if (await attempt()) return;
      reason = 'the condition never held';
    } catch (error) {
      reason = String(error);
    }
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
  throw new Error(`${what}: ${reason.slice(0, 400)}`);
}
