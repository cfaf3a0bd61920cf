import { isLocalThread } from '../config.js';
import { describeMessage } from '../describe/describe.js';
import { RaftError } from '../errors.js';
import { MessageType } from '../raftpb/enums.js';
import type { Message, Snapshot } from '../raftpb/messages.js';
import { describeReady } from './describe-ready.js';
import { Member } from './member.js';
import type { MemberOptions } from './member.js';
import { Output } from './output.js';

/** The options of `InteractionEnv` and `createPerformer`. */
export interface InteractionOptions {
  /** Returns the ticks that an election timeout adds to `electionTick`, from 0 to `bound - 1`. @default always 0 */
  readonly draw?: ((bound: number) => number) | undefined;
}

const maxRounds = 10_000;

/**
 * A Raft group that is driven entirely by a script, as in etcd's interaction tests. Messages wait in one queue until
 * the script delivers or drops them.
 */
export class InteractionEnv {
  readonly #members: Member[] = [];
  /** The output of the current command. */
  readonly output = new Output();
  readonly #draw: (bound: number) => number;
  #messages: Message[] = [];

  constructor({ draw = () => 0 }: InteractionOptions = {}) {
    this.#draw = draw;
  }

  /** The members, in the order of their IDs. */
  get members(): readonly Member[] {
    return this.#members;
  }

  /** Returns a member by its number. Throws if there is none. */
  member(number: number): Member {
    const member = this.#members[number - 1];
    if (member === undefined) throw new TypeError(`there is no node ${number}`);
    return member;
  }

  /** Adds a member to the environment. */
  add(options: MemberOptions, snapshot: Snapshot): void {
    const next = BigInt(this.#members.length + 1);
    this.#members.push(new Member(next, { ...options, logger: this.output.logger }, snapshot, this.#draw));
  }

  /** Handles a member's next `Ready`. */
  processReady(member: Member): void {
    const ready = member.node.ready();
    this.output.write(describeReady(ready));
    if (!member.async) {
      member.append(ready.hardState, ready.entries, ready.snapshot);
      member.apply(ready.committedEntries);
    }
    for (const message of ready.messages) {
      if (!isLocalThread(message.to)) this.#messages.push(message);
      else if (message.type === MessageType.MsgStorageAppend) member.appendWork.push(message);
      else member.applyWork.push(message);
    }
    if (!member.async) member.node.advance(ready);
  }

  /** Performs a member's next pending write, with `asyncStorageWrites`. */
  processAppendThread(member: Member): void {
    const message = member.appendWork.shift();
    if (message === undefined) {
      this.output.write('no append work to perform');
      return;
    }
    this.#processing(message);
    member.append(message, message.entries, message.snapshot);
    this.#respond(message);
  }

  /** Applies a member's next pending entries, with `asyncStorageWrites`. */
  processApplyThread(member: Member): void {
    const message = member.applyWork.shift();
    if (message === undefined) {
      this.output.write('no apply work to perform');
      return;
    }
    this.#processing(message);
    member.apply(message.entries);
    this.#respond(message);
  }

  #processing(message: Message): void {
    this.output.line(`Processing:\n${describeMessage({ ...message, responses: [] })}`);
  }

  #respond({ responses }: Message): void {
    this.output.line('Responses:');
    for (const response of responses) this.output.line(describeMessage(response));
    this.#messages.push(...responses);
  }

  /** Delivers or drops the messages queued for one member, and returns their number. */
  deliver(to: bigint, type?: MessageType, drop = false): number {
    const chosen = (message: Message): boolean =>
      message.to === to && !(drop && isNodeLocal(message)) && (type === undefined || message.type === type);
    const messages = this.#messages.filter(chosen);
    this.#messages = this.#messages.filter((message) => !chosen(message));
    for (const message of messages) {
      this.output.line(`${drop ? 'dropped: ' : ''}${describeMessage(message)}`);
      if (drop) continue;
      try {
        this.member(Number(to)).node.step(message);
      } catch (error) {
        if (!RaftError.is(error)) throw error;
        this.output.line(error.message);
      }
    }
    return messages.length;
  }

  /** Queues a message for delivery. */
  send(message: Message): void {
    this.#messages.push(message);
  }

  /** Duplicates the messages queued for one member. */
  duplicate(to: bigint): void {
    this.#messages.push(...this.#messages.filter((message) => message.to === to && !isNodeLocal(message)));
  }

  /** Restarts a member from its storage. Its pending messages to itself are lost. */
  restart(member: Member): void {
    this.#messages = this.#messages.filter((message) => message.to !== member.id || !isNodeLocal(message));
    member.restart();
  }

  /** Runs the members until they have no work left. */
  stabilize(members: readonly Member[]): void {
    const heading = (member: Member, what: string, act: () => void): void => {
      this.output.line(`> ${member.id} ${what}`);
      act();
    };
    for (let round = 0; round < maxRounds; round++) {
      let done = true;
      const visit = (busy: (member: Member) => boolean, what: string, act: (member: Member) => void): void => {
        for (const member of members) {
          if (!busy(member)) continue;
          done = false;
          heading(member, what, () => act(member));
        }
      };
      const indented = (act: () => void): void => this.output.indented(act);
      visit(
        ({ node }) => node.hasReady(),
        'handling Ready',
        (member) => indented(() => this.processReady(member)),
      );
      visit(
        (member) => this.#messages.some(({ to }) => to === member.id),
        'receiving messages',
        (member) => indented(() => this.deliver(member.id)),
      );
      visit(
        ({ appendWork }) => appendWork.length > 0,
        'processing append thread',
        (member) => {
          while (member.appendWork.length > 0) indented(() => this.processAppendThread(member));
        },
      );
      visit(
        ({ applyWork }) => applyWork.length > 0,
        'processing apply thread',
        (member) => {
          while (member.applyWork.length > 0) indented(() => this.processApplyThread(member));
        },
      );
      if (done) return;
    }
    throw new TypeError(`not stable after ${maxRounds} rounds`);
  }
}

/** Returns whether a message stays within one node, so that the network cannot drop or duplicate it. */
function isNodeLocal({ from, to }: Message): boolean {
  return from === to || isLocalThread(from) || isLocalThread(to);
}
