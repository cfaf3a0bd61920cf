import { isIP } from 'node:net';

/** The system's configuration of name resolution, as text. A missing file or variable is `undefined`. */
export interface ResolverSettings {
  readonly hosts: string | undefined;
  readonly nsswitch: string | undefined;
  readonly resolvConf: string;
  /** The environment variable `LOCALDOMAIN`, which replaces the search domains. */
  readonly localDomain: string | undefined;
  /** The environment variable `RES_OPTIONS`, which amends the options of `resolvConf`. */
  readonly resOptions: string | undefined;
  /** The machine's host name. */
  readonly hostName: string;
}

/** The rules for resolving a name without libc. */
export interface ResolverConfig {
  /** The lines of the hosts file. Each has an address, followed by its names. */
  readonly hosts: readonly (readonly string[])[];
  readonly search: readonly string[];
  readonly ndots: number;
  /** How long libc would wait for one response. */
  readonly timeoutSeconds: number;
  /** How often libc would query each name server. */
  readonly attempts: number;
  /** False with the option `no-aaaa`. */
  readonly queriesIpv6: boolean;
  /** The sources in `nsswitch.conf` other than the hosts file and DNS. Only libc can query them. */
  readonly otherSources: readonly string[];
  readonly hostName: string;
}

/** The sources that know only a few special names, or that forward to DNS, each with its optional action. */
const minorSource = /\b(myhostname|mymachines|mdns[46]?(?:_minimal)?|resolve)\b\s*(?:\[[^\]]*\])?/g;
const systemdStub = '127.0.0.53';

/**
 * Parses the settings. Returns `undefined` unless they amount to "the hosts file, then DNS". Only libc can then resolve
 * names as the administrator intends.
 */
export function parseResolverConfig(settings: ResolverSettings): ResolverConfig | undefined {
  const { hostName, localDomain, resOptions = '' } = settings;
  const lines = wordsByLine(settings.resolvConf.replaceAll(';', '#'));
  const valuesOf = (keyword: string): string[] => lines.flatMap(([first, ...rest]) => (first === keyword ? rest : []));

  const sources = /^\s*hosts\s*:([^#\n]*)/m.exec(settings.nsswitch ?? '')?.[1] ?? 'files dns';
  const otherSources = Array.from(sources.matchAll(minorSource), ([, name]) => name!);
  if (!/^\s*files\s+dns\s*$/.test(sources.replaceAll(minorSource, ''))) return undefined;
  // systemd-resolved can route a name to a server that `resolv.conf` does not list. Its stub does the same.
  if (otherSources.includes('resolve') && valuesOf('nameserver')[0] !== systemdStub) return undefined;

  const options = [...valuesOf('options'), ...resOptions.split(/\s+/)];
  const option = (name: string, fallback: number, max: number): number => {
    const given = options.findLast((one) => new RegExp(`^${name}:\\d+$`).test(one));
    return given === undefined ? fallback : Math.min(max, Number(given.split(':')[1]));
  };
  const listed = lines.findLast(([first]) => first === 'search' || first === 'domain')?.slice(1);
  const search = localDomain?.split(/\s+/) ?? listed ?? [hostName.split('.').slice(1).join('.')];
  return {
    hosts: wordsByLine(settings.hosts ?? '').filter(([address]) => isIP(address!) !== 0),
    search: search.map((domain) => domain.replace(/\.$/, '')).filter((domain) => domain !== ''),
    // The defaults and limits are those of resolv.conf(5).
    ndots: option('ndots', 1, 15),
    timeoutSeconds: Math.max(1, option('timeout', 5, 30)),
    attempts: Math.max(1, option('attempts', 2, 5)),
    queriesIpv6: !options.includes('no-aaaa'),
    otherSources,
    hostName,
  };
}

/** Returns the addresses that the hosts file lists for a name. */
export function listedAddresses({ hosts }: ResolverConfig, host: string): string[] {
  const wanted = host.toLowerCase();
  const lines = hosts.filter((words) => words.some((name, at) => at > 0 && name.toLowerCase() === wanted));
  return [...new Set(lines.map(([address]) => address!))];
}

/** Whether libc gives a name a meaning that takes precedence over DNS. */
export function isSpecialName({ otherSources, hostName }: ResolverConfig, host: string): boolean {
  const name = host.toLowerCase().replace(/\.$/, '');
  // libc reads `127.1` and `0x7f000001` as addresses.
  if (!/^[\w.-]+$/.test(name) || /^(?:(?:\d+|0x[\da-f]+)(?:\.|$))+$/.test(name)) return true;
  if (/(?:^|\.)localhost$/.test(name)) return true;
  if (otherSources.length > 0 && name === hostName.toLowerCase()) return true;
  return otherSources.some((source) => source.startsWith('mdns')) && /^[^.]+\.local$/.test(name);
}

/** Returns the names to query for a host, in libc's order. */
export function queryNames({ search, ndots }: ResolverConfig, host: string): string[] {
  if (host.endsWith('.')) return [host];
  const searched = search.map((domain) => `${host}.${domain}`);
  return host.split('.').length > ndots ? [host, ...searched] : [...searched, host];
}

function wordsByLine(text: string): string[][] {
  return text
    .split('\n')
    .map((line) => line.replace(/#.*/s, '').trim())
    .filter((line) => line !== '')
    .map((line) => line.split(/\s+/));
}
