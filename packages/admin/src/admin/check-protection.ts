import type { HistoryProtection } from '@tikv-client/connection';
import { InvalidArgumentError, checkTimestamp, isRecord } from '@tikv-client/errors';
import { checkHoldId } from './gc-holds.js';

/** @throws InvalidArgumentError */
export function checkProtection(protection: HistoryProtection): void {
  const given: unknown = protection;
  if (!isRecord(given))
    throw InvalidArgumentError.of('protection', 'an object with id, timestamp and ttlSeconds', given);
  checkProtectionId(protection.id);
  checkTimestamp('protection.timestamp', protection.timestamp);
  const ttl: unknown = protection.ttlSeconds;
  if (typeof ttl !== 'bigint' || ttl < 1n)
    throw InvalidArgumentError.of('protection.ttlSeconds', 'a positive bigint', ttl);
}

/** @throws InvalidArgumentError */
export function checkProtectionId(id: unknown): void {
  if (typeof id !== 'string' || !/^[\w.-]+$/.test(id)) {
    throw InvalidArgumentError.of('id', "a name of letters, digits, '.', '_' and '-'", id);
  }
  checkHoldId(id);
}
