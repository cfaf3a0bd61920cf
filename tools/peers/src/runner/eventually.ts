/** A machine may be busy with others, and a lease of a dead program has to end first. */
const patienceMs = 90_000;
const pauseMs = 200;

/** Repeats what fails, or answers false, until it does not. Rejects with the last reason when that takes too long. */
export async function eventually(what: string, attempt: () => Promise<boolean>): Promise<void> {
  let reason = 'the condition never held';
  for (const end = Date.now() + patienceMs; Date.now() < end;) {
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
