import { setTimeout as sleep } from 'node:timers/promises';
import type { KubeApi } from './kube-api.js';

/** The part of a Kubernetes object that identifies its state. */
export interface KubeObject {
  readonly metadata: { readonly name: string; readonly resourceVersion: string };
}

interface ObjectList extends KubeObject {
  readonly items: readonly KubeObject[];
}

/** Mirrors a collection as a Kubernetes controller does. It lists once, and again only after its watch has expired. */
export class Informer {
  /** The resource version of each object, by name. */
  objects = new Map<string, string>();
  lists = 0;
  /** Set if the resource version has ever gone back. */
  problem: string | undefined;
  readonly #api: KubeApi;
  readonly #path: string;
  #version = 0n;

  /** Starts the informer, which runs until the API server stops. */
  constructor(api: KubeApi, path: string) {
    this.#api = api;
    this.#path = path;
    void this.#run();
  }

  async #run(): Promise<void> {
    let isExpired = true;
    while (this.#api.isRunning) {
      if (isExpired) isExpired = !(await this.#list().catch(() => false));
      if (!isExpired) isExpired = await this.#watch();
      await sleep(200);
    }
  }

  async #list(): Promise<boolean> {
    const { status, body } = await this.#api.call('GET', this.#path);
    if (status !== 200) return false;
    const list = body as ObjectList;
    this.objects = new Map(list.items.map(({ metadata }) => [metadata.name, metadata.resourceVersion]));
    this.lists += 1;
    this.#advance(list);
    return true;
  }

  /** Follows one watch to its end. Returns whether it has expired. */
  async #watch(): Promise<boolean> {
    const query = `watch=1&allowWatchBookmarks=true&resourceVersion=${this.#version}`;
    for await (const line of this.#api.lines(`${this.#path}?${query}`)) {
      // A rejected request has a bare status in place of an event.
      const event = JSON.parse(line) as { readonly type?: string; readonly object?: object };
      const object = (event.object ?? event) as KubeObject & { readonly code?: number };
      if (event.type === undefined || event.type === 'ERROR') return object.code === 410;
      this.#advance(object);
      const { name, resourceVersion } = object.metadata;
      if (event.type === 'DELETED') this.objects.delete(name);
      else if (event.type !== 'BOOKMARK') this.objects.set(name, resourceVersion);
    }
    return false;
  }

  #advance({ metadata }: KubeObject): void {
    const version = BigInt(metadata.resourceVersion);
    if (version < this.#version) this.problem ??= `the resource version went from ${this.#version} to ${version}`;
    this.#version = version;
  }
}
