import type { CommandProcess } from '@tikv-client/etcd-server/internal/cli';

/** A command that runs in this process. */
export class Command {
  readonly #lines: string[] = [];
  readonly #waiting = new Set<() => void>();
  out = '';
  stop!: () => void;
  exitCode: Promise<number>;

  constructor(run: (io: CommandProcess) => Promise<number>, ...args: string[]) {
    this.exitCode = run({
      args,
      environment: {},
      writeOut: (text) => void (this.out += text),
      writeError: (text) => {
        this.#lines.push(...text.trimEnd().split('\n'));
        for (const check of this.#waiting) check();
      },
      stopped: new Promise((resolve) => (this.stop = () => resolve('signal'))),
      onUnexpected: () => undefined,
      notifyReady: () => Promise.resolve('notified the service manager'),
    });
  }

  get lines(): readonly string[] {
    return this.#lines;
  }

  line(part: string): Promise<string> {
    return new Promise((resolve) => {
      const check = (): void => {
        const found = this.#lines.find((line) => line.includes(part));
        if (found !== undefined) resolve(found);
      };
      this.#waiting.add(check);
      check();
    });
  }
}

/** Waits until a server is serving, and returns its address. */
export async function endpointOf(server: Command): Promise<string> {
  const line = await server.line('serving client traffic');
  return (JSON.parse(line) as { readonly address: string }).address;
}
