import type { Resolver } from 'node:dns/promises';
import { isIP } from 'node:net';
import { shareSignal } from '../../share-signal.js';
import { isSpecialName, listedAddresses, parseResolverConfig, queryNames } from './resolver-config.js';
import type { ResolverConfig, ResolverSettings } from './resolver-config.js';
import { SharedLookups } from './shared-lookups.js';

export interface NameResolverDeps {
  /** Reads the current settings. Resolves to `undefined` if only libc knows them. */
  readonly readSettings: () => Promise<ResolverSettings | undefined>;
  /** Creates a DNS client for the system's name servers. */
  readonly createClient: (options: { timeout?: number; tries?: number }) => Resolver;
  readonly getaddrinfo: (host: string) => Promise<readonly string[]>;
  readonly getnameinfo: (address: string) => Promise<readonly string[]>;
}

/** The DNS client's codes for a name that has no address, or that is too long with a search domain. */
const absent = new Set(['ENOTFOUND', 'ENODATA', 'EBADNAME']);

/**
 * Resolves names as libc does, but on the event loop. Node runs at most two calls of `getaddrinfo` at a time, cannot
 * cancel them, and waits for them at exit. They are therefore used only where the hosts file and DNS do not suffice.
 */
export class NameResolver {
  readonly #deps: NameResolverDeps;
  readonly #addresses = new SharedLookups((host, signal) => this.#findAddresses(host, signal), true);
  readonly #names = new SharedLookups((address, signal) => this.#findNames(address, signal), true);
  readonly #libcAddresses = new SharedLookups((host) => this.#deps.getaddrinfo(host), false);
  readonly #libcNames = new SharedLookups((address) => this.#deps.getnameinfo(address), false);

  constructor(deps: NameResolverDeps) {
    this.#deps = deps;
  }

  async addressesOf(host: string, signal?: AbortSignal): Promise<string[]> {
    return isIP(host) === 0 ? this.#addresses.get(host, signal) : [host];
  }

  namesOf(address: string, signal?: AbortSignal): Promise<string[]> {
    return this.#names.get(address, signal);
  }

  async #findAddresses(host: string, signal: AbortSignal): Promise<string[]> {
    const config = await this.#readConfig();
    if (config === undefined) return this.#libcAddresses.get(host, signal);
    const listed = listedAddresses(config, host);
    if (listed.length > 0) return interleaved(listed);
    if (isSpecialName(config, host)) return this.#libcAddresses.get(host, signal);

    const failures = new Set<string>();
    let searchTimedOut = false;
    for (const name of queryNames(config, host)) {
      // As in glibc, a timeout ends the search. A later domain could give the name to another machine.
      if (searchTimedOut && name !== host) continue;
      const results = await Promise.allSettled(this.#query(config, name, signal));
      signal.throwIfAborted();
      const found = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
      if (found.length > 0) return interleaved(found);
      const codes = results.flatMap((result) => (result.status === 'rejected' ? codeOf(result.reason) : []));
      for (const code of codes) if (!absent.has(code)) failures.add(code);
      searchTimedOut ||= name !== host && codes.includes('ETIMEOUT');
    }
    // libc would query DNS again, which is safe only if that cannot be slow.
    const isQuick = [...failures].every((code) => code === 'ECONNREFUSED');
    if (config.otherSources.length > 0 && isQuick) return this.#libcAddresses.get(host, signal);
    // The message and the fields are those of `dns.lookup`.
    const code = failures.size === 0 ? 'ENOTFOUND' : 'EAI_AGAIN';
    throw Object.assign(new Error(`getaddrinfo ${code} ${host}`), { code, syscall: 'getaddrinfo', hostname: host });
  }

  async #findNames(address: string, signal: AbortSignal): Promise<string[]> {
    const config = await this.#readConfig();
    const listed = config?.hosts.flatMap(([first, ...names]) => (first === address ? names : [])) ?? [];
    if (listed.length > 0) return listed;
    // `reverse` reports a timeout as a missing name, so it cannot begin with a short attempt.
    const options = config && { timeout: config.timeoutSeconds * 1_000, tries: config.attempts };
    const lookups = [this.#openClient(options ?? {}, signal).reverse(address)];
    if (config === undefined) lookups.push(this.#libcNames.get(address, signal));
    const results = await Promise.allSettled(lookups);
    return results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
  }

  async #readConfig(): Promise<ResolverConfig | undefined> {
    const settings = await this.#deps.readSettings();
    return settings === undefined ? undefined : parseResolverConfig(settings);
  }

  /**
   * Queries each address family. The first attempt is short, so that a connection attempt outlasts a lost packet or a
   * dead first server. A client ignores late responses, so the further attempts wait as long as libc does.
   */
  #query(config: ResolverConfig, name: string, signal: AbortSignal): Promise<string[]>[] {
    const first = this.#openClient({ timeout: 1_000, tries: 1 }, signal);
    const patient = { timeout: config.timeoutSeconds * 1_000, tries: Math.max(1, config.attempts - 1) };
    const types = config.queriesIpv6 ? (['resolve6', 'resolve4'] as const) : (['resolve4'] as const);
    return types.map(async (type) => {
      try {
        return await first[type](name);
      } catch (error) {
        if (codeOf(error) !== 'ETIMEOUT') throw error;
        return await this.#openClient(patient, signal)[type](name);
      }
    });
  }

  /**
   * Each name has its own clients. A client can only cancel all its queries, and it shortens its timeout to 250 ms after
   * a few quick responses, such as those for the search domains.
   */
  #openClient(options: Parameters<NameResolverDeps['createClient']>[0], signal: AbortSignal): Resolver {
    signal.throwIfAborted();
    const client = this.#deps.createClient(options);
    shareSignal(signal).addEventListener('abort', () => client.cancel());
    return client;
  }
}

/** Alternates between the address families, starting with IPv6 (RFC 8305, section 4). */
function interleaved(addresses: readonly string[]): string[] {
  const [v6, v4] = [6, 4].map((family) => addresses.filter((address) => isIP(address) === family));
  return addresses.flatMap((_, at) => [v6![at] ?? [], v4![at] ?? []].flat());
}

function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException).code ?? 'unknown';
}
