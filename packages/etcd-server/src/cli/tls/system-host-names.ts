import { lookupAddress, lookupHost } from '@tikv-client/runtime';
import type { HostNames } from './client-rules.js';

/** Name resolution through the system's hosts file and DNS. */
export const systemHostNames: HostNames = { namesOf: lookupAddress, addressesOf: lookupHost };
