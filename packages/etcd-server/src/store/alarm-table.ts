import { etcdserverpb } from '@tikv-client/etcd-proto';
import type { WriteSink } from './store-writes.js';

const { AlarmType } = etcdserverpb;
type AlarmType = etcdserverpb.AlarmType;
type AlarmMember = etcdserverpb.AlarmMember;

/** The active alarms. An alarm of one member stops writes on all members. */
export class AlarmTable {
  readonly #writes: WriteSink;
  readonly #alarms = new Map<string, AlarmMember>();

  constructor(writes: WriteSink) {
    this.#writes = writes;
  }

  /** Returns the alarms of one type, or all alarms for `NONE`. */
  list(type: AlarmType = AlarmType.NONE): AlarmMember[] {
    return [...this.#alarms.values()].filter(({ alarm }) => type === AlarmType.NONE || alarm === type);
  }

  has(type: AlarmType): boolean {
    for (const { alarm } of this.#alarms.values()) if (alarm === type) return true;
    return false;
  }

  activate(alarm: AlarmMember): AlarmMember {
    const name = alarmName(alarm);
    const known = this.#alarms.get(name);
    if (known !== undefined) return known;
    this.#alarms.set(name, alarm);
    this.#writes.put('alarm', Buffer.from(name), etcdserverpb.AlarmMember.encode(alarm).finish());
    return alarm;
  }

  /** Clears an alarm and returns it, or `undefined` if it was not active. */
  deactivate(alarm: AlarmMember): AlarmMember | undefined {
    const name = alarmName(alarm);
    const known = this.#alarms.get(name);
    if (known === undefined) return undefined;
    this.#alarms.delete(name);
    this.#writes.delete('alarm', Buffer.from(name));
    return known;
  }

  clear(): void {
    this.#alarms.clear();
  }

  /** Loads an alarm from its stored form. */
  restore(value: Uint8Array): void {
    const alarm = etcdserverpb.AlarmMember.decode(value);
    this.#alarms.set(alarmName(alarm), alarm);
  }
}

/** Returns the engine key of an alarm. */
export function alarmName({ memberID, alarm }: AlarmMember): string {
  return `${memberID}/${alarm}`;
}
