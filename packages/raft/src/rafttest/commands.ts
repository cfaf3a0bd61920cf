import { describeMessage } from '../describe/describe.js';
import { RaftError } from '../errors.js';
import { ConfChangeTransition, MessageType, nameOf } from '../raftpb/enums.js';
import { createMessage } from '../raftpb/messages.js';
import type { AnyConfChange } from '../raftpb/messages.js';
import { describeProgress } from '../tracker/progress.js';
import { addNodes } from './add-nodes.js';
import { parseChanges } from './conf-changes.js';
import { describeEntries } from './describe-ready.js';
import type { InteractionEnv } from './interaction-env.js';
import type { Member } from './member.js';
import { CommandError } from './output.js';
import { count, flag, id, numbers } from './script-command.js';
import type { Arg, Command } from './script-command.js';

/**
 * Runs one interaction command and returns its output. Throws if a Raft invariant is violated or the command is
 * invalid.
 */
export function performInteraction(env: InteractionEnv, { name, args, input }: Command): string {
  const run = commands[name] ?? extensions[name];
  let failure = '';
  try {
    if (run === undefined) throw new CommandError('unknown command');
    run(env, args.inOrder(), input.trim());
  } catch (error) {
    if (!(error instanceof CommandError || RaftError.is(error))) throw error;
    failure = error.message;
  }
  const text = env.output.take() + failure;
  return text === '' ? 'ok' : text;
}

type Run = (env: InteractionEnv, args: readonly Arg[], input: string) => void;

/** Runs an action for each listed member. With several members, each one's output gets a heading. */
function forEach(heading: string, act: (env: InteractionEnv, member: Member) => void): Run {
  return (env, args) => {
    const chosen = numbers(args);
    for (const number of chosen) {
      const member = env.member(number);
      if (chosen.length === 1) act(env, member);
      else {
        env.output.line(`> ${number} ${heading}`);
        env.output.indented(() => act(env, member));
      }
    }
  };
}

/** Runs an action for the member in the first argument. */
function onFirst(act: (env: InteractionEnv, member: Member, args: readonly Arg[], input: string) => void): Run {
  return (env, args, input) => act(env, env.member(count(args[0]?.name ?? '')), args.slice(1), input);
}

function printLog({ output }: InteractionEnv, { storage }: Member): void {
  const first = storage.firstIndex();
  const last = storage.lastIndex();
  if (last < first) output.write(`log is empty: first index=${first}, last index=${last}`);
  else output.write(describeEntries(storage.entries(first, last + 1n, Infinity)));
}

const commands: Readonly<Record<string, Run>> = {
  _breakpoint() {},
  'add-nodes': addNodes,
  campaign: onFirst((_, { node }) => node.campaign()),
  compact: onFirst((env, member, [index]) => {
    member.storage.compact(BigInt(count(index?.name ?? '')));
    printLog(env, member);
  }),
  'deliver-msgs': deliverMessages,
  'process-ready': forEach('handling Ready', (env, member) => env.processReady(member)),
  'process-append-thread': forEach('processing append thread', (env, member) => env.processAppendThread(member)),
  'process-apply-thread': forEach('processing apply thread', (env, member) => env.processApplyThread(member)),
  'log-level': ({ output }, [level]) => output.setLevel(level?.name ?? ''),
  'raft-log': onFirst(printLog),
  'raft-state'({ members, output }) {
    for (const { node } of members) {
      const { id: self, raftState, term, lead, confState } = node.status();
      const voter = confState.voters.includes(self) || confState.votersOutgoing.includes(self);
      output.line(`${self}: ${raftState} (${voter ? 'Voter' : 'Non-Voter'}) Term:${term} Lead:${lead}`);
    }
  },
  'set-randomized-election-timeout': onFirst((_, member, args) => {
    member.electionTimeout = count(valueOf(args, 'timeout'));
  }),
  stabilize(env, args) {
    const { output } = env;
    const { level } = output;
    try {
      for (const { name, values } of args) {
        if (name === 'log-level') for (const value of values) output.setLevel(value);
      }
      const chosen = numbers(args).map((number) => env.member(number));
      env.stabilize(chosen.length === 0 ? env.members : chosen);
    } finally {
      output.level = level;
    }
  },
  status: onFirst(({ output }, { node }) => {
    for (const [member, progress] of node.status().progress) output.line(`${member}: ${describeProgress(progress)}`);
  }),
  'tick-election': onFirst((_, { node, options }) => {
    for (let ticks = 0; ticks < options.electionTick; ticks++) node.tick();
  }),
  'tick-heartbeat': onFirst((_, { node, options }) => {
    for (let ticks = 0; ticks < options.heartbeatTick; ticks++) node.tick();
  }),
  'transfer-leadership'(env, args) {
    const to = env.member(count(valueOf(args, 'to'))).id;
    env.member(count(valueOf(args, 'from'))).node.transferLeader(to);
  },
  'forget-leader': onFirst((_, { node }) => node.forgetLeader()),
  'send-snapshot'(env, args) {
    const [from, to] = numbers(args);
    const { id: sender, node, storage } = env.member(from ?? 0);
    const message = createMessage({
      type: MessageType.MsgSnap,
      term: node.status().term,
      from: sender,
      to: BigInt(to ?? 0),
      snapshot: storage.snapshot(),
    });
    env.send(message);
    env.output.write(describeMessage(message));
  },
  propose: onFirst((_, { node }, [data]) => {
    if (data === undefined || data.values.length > 0) throw new TypeError('propose takes one word of data');
    node.propose(new TextEncoder().encode(data.name));
  }),
  'propose-conf-change': onFirst((_, { node }, args, input) => node.proposeConfChange(confChange(args, input))),
  'report-unreachable'(env, args) {
    const [on, about] = numbers(args);
    if (on === undefined || about === undefined || args.length > 2) {
      throw new CommandError('must specify exactly two node indexes: node on which to report, and reported node');
    }
    env.member(on).node.reportUnreachable(env.member(about).id);
  },
};

/** Commands that etcd's scripts do not have. */
const extensions: Readonly<Record<string, Run>> = {
  'read-index': onFirst((_, { node }, [context]) => node.readIndex(new TextEncoder().encode(context?.name))),
  'report-snapshot': onFirst((_, { node }, [about, status]) => {
    node.reportSnapshot(id(about?.name ?? ''), status?.values[0] === 'failure' ? 'failure' : 'finish');
  }),
  'duplicate-msgs': (env, [to]) => env.duplicate(id(to?.name ?? '')),
  restart: onFirst((env, member) => env.restart(member)),
};

function valueOf(args: readonly Arg[], name: string): string {
  const value = args.find((arg) => arg.name === name)?.values[0];
  if (value === undefined) throw new TypeError(`${name}= is missing`);
  return value;
}

function deliverMessages(env: InteractionEnv, args: readonly Arg[]): void {
  let type: MessageType | undefined;
  const recipients: { to: bigint; drop: boolean }[] = [];
  for (const { name, values } of args) {
    if (values.length === 0) recipients.push({ to: id(name), drop: false });
    for (const value of values) {
      if (name === 'drop') recipients.push({ to: id(value), drop: true });
      else if (name === 'type') {
        type = Object.values(MessageType).find((one) => nameOf(MessageType, one) === value);
        if (type === undefined) throw new TypeError(`unknown message type ${value}`);
      }
    }
  }
  let delivered = 0;
  for (const { to, drop } of recipients) delivered += env.deliver(to, type, drop);
  if (delivered === 0) env.output.line('no messages');
}

const transitions: Readonly<Record<string, ConfChangeTransition>> = {
  auto: ConfChangeTransition.ConfChangeTransitionAuto,
  implicit: ConfChangeTransition.ConfChangeTransitionJointImplicit,
  explicit: ConfChangeTransition.ConfChangeTransitionJointExplicit,
};

function confChange(args: readonly Arg[], input: string): AnyConfChange {
  let v1 = false;
  let transition: ConfChangeTransition = ConfChangeTransition.ConfChangeTransitionAuto;
  for (const { name, values } of args) {
    for (const value of values) {
      if (name === 'v1') v1 = flag(value);
      else if (name === 'transition') {
        const known = transitions[value];
        if (known === undefined) throw new CommandError(`unknown transition ${value}`);
        transition = known;
      } else throw new CommandError(`unknown command ${name}`);
    }
  }
  const changes = parseChanges(input);
  if (!v1) return { transition, changes };
  const [change, ...others] = changes;
  if (others.length > 0 || transition !== ConfChangeTransition.ConfChangeTransitionAuto) {
    throw new CommandError('v1 conf change can only have one operation and no transition');
  }
  if (change === undefined) throw new TypeError('v1 conf change without an operation');
  return change;
}
