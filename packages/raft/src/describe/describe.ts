import { isLocalThread, localAppendThread } from '../config.js';
import { asV2, confChangeOf } from '../raftpb/conf-change.js';
import { ConfChangeTransition, ConfChangeType, EntryType, MessageType, nameOf } from '../raftpb/enums.js';
import type {
  AnyConfChange,
  ConfChangeSingle,
  ConfState,
  Entry,
  HardState,
  Message,
  Snapshot,
} from '../raftpb/messages.js';
import { quote } from './quote.js';

// The output matches that of etcd's Raft exactly.

export function describeHardState({ term, vote, commit }: HardState): string {
  return `Term:${term}${vote === 0n ? '' : ` Vote:${vote}`} Commit:${commit}`;
}

function describeConfState(state: ConfState): string {
  const list = (ids: readonly bigint[]): string => `[${ids.join(' ')}]`;
  return (
    `Voters:${list(state.voters)} VotersOutgoing:${list(state.votersOutgoing)} Learners:${list(state.learners)} ` +
    `LearnersNext:${list(state.learnersNext)} AutoLeave:${state.autoLeave}`
  );
}

/** Formats a `ConfState` in protobuf text format, which one log line uses. */
export function protoText(state: ConfState): string {
  const { voters, learners, votersOutgoing, learnersNext, autoLeave } = state;
  const lists = Object.entries({ voters, learners, voters_outgoing: votersOutgoing, learners_next: learnersNext });
  const fields = lists.flatMap(([name, ids]) => ids.map((id) => `${name}:${id}`));
  return [...fields, `auto_leave:${autoLeave}`].join(' ');
}

export function describeSnapshot({ metadata }: Snapshot): string {
  return `Index:${metadata.index} Term:${metadata.term} ConfState:${describeConfState(metadata.confState)}`;
}

export function describeEntry(entry: Entry): string {
  const change = confChangeOf(entry);
  const payload = change === undefined ? quote(entry.data) : describeChanges(asV2(change).changes);
  return `${entry.term}/${entry.index} ${nameOf(EntryType, entry.type)}${payload === '' ? '' : ` ${payload}`}`;
}

const letters: Readonly<Record<ConfChangeType, string>> = {
  [ConfChangeType.ConfChangeAddNode]: 'v',
  [ConfChangeType.ConfChangeAddLearnerNode]: 'l',
  [ConfChangeType.ConfChangeRemoveNode]: 'r',
  [ConfChangeType.ConfChangeUpdateNode]: 'u',
};

/** `v1 l2 r3`: 1 becomes a voter, 2 a learner, 3 is removed. */
function describeChanges(changes: readonly ConfChangeSingle[]): string {
  return changes.map(({ type, nodeId }) => `${letters[type] ?? 'unknown'}${nodeId}`).join(' ');
}

export function describeConfChange(change: AnyConfChange): string {
  const { transition = 0, changes, context } = asV2(change);
  let text = `transition:${nameOf(ConfChangeTransition, transition)}`;
  for (const { type, nodeId } of changes) {
    text += ` changes:{type:${nameOf(ConfChangeType, type)} node_id:${nodeId}}`;
  }
  if (context !== undefined && context.length > 0) text += ` context:${quote(context)}`;
  return text;
}

/** Formats a message. It takes several lines if it has more than one entry, a snapshot or responses. */
export function describeMessage(message: Message, indent = ''): string {
  const { entries, snapshot, responses } = message;
  let text =
    `${indent}${describeTarget(message.from)}->${describeTarget(message.to)} ${nameOf(MessageType, message.type)} ` +
    `Term:${message.term} Log:${message.logTerm}/${message.index}`;
  if (message.reject) text += ` Rejected (Hint: ${message.rejectHint})`;
  if (message.commit !== 0n) text += ` Commit:${message.commit}`;
  if (message.vote !== 0n) text += ` Vote:${message.vote}`;
  if (entries.length === 1) text += ` Entries:[${describeEntry(entries[0]!)}]`;
  else if (entries.length > 1) {
    text += ' Entries:[';
    for (const entry of entries) text += `\n${indent}  ${describeEntry(entry)}`;
    text += `\n${indent}]`;
  }
  if (snapshot !== undefined && snapshot.metadata.index !== 0n) {
    text += `\n${indent}  Snapshot: ${describeSnapshot(snapshot)}`;
  }
  if (responses.length > 0) {
    text += ' Responses:[';
    for (const response of responses) text += `\n${describeMessage(response, `${indent}  `)}`;
    text += `\n${indent}]`;
  }
  return text;
}

function describeTarget(id: bigint): string {
  if (id === 0n) return 'None';
  if (isLocalThread(id)) return id === localAppendThread ? 'AppendThread' : 'ApplyThread';
  return id.toString(16);
}
