/** A client of the JSON gateway. The gateway's format is etcd's, so it is the same for every version of the server. */
export class JsonClient {
  readonly #endpoint: string;
  readonly #token: string | undefined;

  constructor(endpoint: string, token?: string) {
    this.#endpoint = endpoint;
    this.#token = token;
  }

  async login(name: string, password: string): Promise<JsonClient> {
    const { token } = await this.call<{ token: string }>('auth/authenticate', { name, password });
    return new JsonClient(this.#endpoint, token);
  }

  /** Returns the response without its header. Throws the server's message if the call fails. */
  async call<Body extends object = object>(path: string, request: object = {}): Promise<Body> {
    const response = await this.#post(path, request);
    const { header: _header, ...body } = (await response.json()) as { header?: unknown; message?: string };
    if (!response.ok) throw new Error(body.message);
    return body as Body;
  }

  async revision(): Promise<number> {
    const response = await this.#post('kv/range', { key: base64('any') });
    return Number(((await response.json()) as { header: { revision: string } }).header.revision);
  }

  /** Returns the events of all keys from revision `first` to revision `last`. */
  async events(first: number, last: number): Promise<object[]> {
    const response = await this.#post('watch', {
      create_request: { ...allKeys, start_revision: first, prev_kv: true },
    });
    const events: WatchEvent[] = [];
    let pending = '';
    for await (const chunk of response.body!.pipeThrough(new TextDecoderStream())) {
      const lines = (pending + chunk).split('\n');
      pending = lines.pop()!;
      for (const line of lines) {
        const { result } = JSON.parse(line) as { result?: { canceled?: boolean; events?: WatchEvent[] } };
        if (result === undefined || result.canceled === true) throw new Error(`the watch failed: ${line}`);
        events.push(...(result.events ?? []));
      }
      if (Number(events.at(-1)?.kv.mod_revision) >= last) break;
    }
    return events;
  }

  #post(path: string, request: object): Promise<Response> {
    return fetch(`http://${this.#endpoint}/v3/${path}`, {
      method: 'POST',
      headers: this.#token === undefined ? {} : { authorization: this.#token },
      body: JSON.stringify(request),
    });
  }
}

interface WatchEvent {
  readonly kv: { readonly mod_revision: string };
}

export function base64(bytes: string | Uint8Array): string {
  return Buffer.from(bytes).toString('base64');
}

export const allKeys = { key: base64('\0'), range_end: base64('\0') };
