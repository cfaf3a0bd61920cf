import assert from 'node:assert/strict';
import type { Environment } from '../deploy/deploy-files.js';
import type { LocalCluster } from '../deploy/local-cluster.js';

const restartMs = 200;

/** Restarts the servers that exit, as systemd does. Unlike the kubelet, it leaves a server alone that fails a probe. */
export class Supervisor {
  readonly #cluster: LocalCluster;
  readonly #overrides: (member: number) => Environment;
  readonly #supervised = new Set<number>();
  /** The exits that the test did not cause. A signal has no code. */
  readonly #exits: { readonly member: number; readonly code: number | null }[] = [];
  readonly #timer = setInterval(() => this.#restart(), restartMs);

  constructor(cluster: LocalCluster, overrides: (member: number) => Environment) {
    this.#cluster = cluster;
    this.#overrides = overrides;
  }

  /** Starts a member, and keeps it running. */
  start(member: number): void {
    this.#cluster.start(member, this.#overrides(member));
    this.#supervised.add(member);
  }

  /** Sends a member the signal, and leaves it down until `start`. */
  async stop(member: number, signal: NodeJS.Signals): Promise<void> {
    this.#supervised.delete(member);
    await this.#cluster.stop(signal, [member]);
  }

  /** How often a member has exited by itself. */
  exitCount(member: number): number {
    return this.#exits.filter((exit) => exit.member === member).length;
  }

  /** Checks that every exit had the code 1. systemd does not restart after 0, and a signal means a crash. */
  assertExitCodes(): void {
    assert.deepEqual(
      this.#exits.filter(({ code }) => code !== 1),
      [],
    );
  }

  /** Stops supervising. */
  close(): void {
    clearInterval(this.#timer);
  }

  #restart(): void {
    for (const member of this.#supervised) {
      if (this.#cluster.isRunning(member)) continue;
      this.#exits.push({ member, code: this.#cluster.exitCode(member) });
      this.start(member);
    }
  }
}
