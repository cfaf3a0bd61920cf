import { EventEmitter } from 'node:events';

/** An `EventEmitter` whose `on` knows the arguments of each event. */
export class Emitter<Events extends Record<keyof Events, unknown[]>> extends EventEmitter {
  /** Adds a listener. */
  override on<Event extends keyof Events & string>(event: Event, listener: (...args: Events[Event]) => void): this;
  /** Adds a listener for any other event. */
  override on(event: string | symbol, listener: (...args: never[]) => void): this;
  override on(event: string | symbol, listener: unknown): this {
    return super.on(event, listener as (...args: unknown[]) => void);
  }

  /** Emits an event. An error from a listener becomes an uncaught exception, and does not stop later events. */
  protected notify<Event extends keyof Events & string>(event: Event, ...args: Events[Event]): void {
    try {
      this.emit(event, ...args);
    } catch (error) {
      queueMicrotask(() => {
        throw error;
      });
    }
  }
}
