import type { EtcdClient, Watch } from '@tikv-client/etcd-client';
import type { Change } from '@tikv-client/workloads';

/** Records the events of a watch on all keys. */
export class WatchRecorder {
  readonly from: bigint;
  readonly #watch: Watch;
  readonly #changes: Change[] = [];
  #seen = 0n;
  #over: { readonly failure?: unknown } | undefined;
  #wake = (): void => {};

  private constructor(watch: Watch, from: bigint) {
    this.from = from;
    this.#watch = watch;
    void this.#read().then(
      () => this.#end({}),
      (failure: unknown) => this.#end({ failure }),
    );
  }

  static async open(client: EtcdClient, from: bigint): Promise<WatchRecorder> {
    return new WatchRecorder(await client.watch({ prefix: '' }, { from }), from);
  }

  /** Reads the stored history up to `revision`, which must be the revision of a write. */
  static async read(client: EtcdClient, from: bigint, revision: bigint): Promise<Change[]> {
    return (await WatchRecorder.open(client, from)).until(revision);
  }

  /**
   * Waits for `revision`, which must be the revision of a write, then closes the watch and returns the changes up to
   * it.
   */
  async until(revision: bigint): Promise<Change[]> {
    while (this.#seen < revision && this.#over === undefined) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    if (this.#over !== undefined && 'failure' in this.#over) throw this.#over.failure;
    this.#watch.close();
    return this.#changes.filter((change) => change.revision <= revision);
  }

  async #read(): Promise<void> {
    for await (const { events, revision } of this.#watch) {
      for (const { type, kv } of events) {
        const value = type === 'put' ? kv.text : null;
        this.#changes.push({ revision: Number(kv.modRevision), key: kv.keyText, value });
      }
      this.#seen = revision;
      this.#wake();
    }
  }

  #end(how: { readonly failure?: unknown }): void {
    this.#over = how;
    this.#wake();
  }
}
