import { ConfChangeType } from '../raftpb/enums.js';
import type { ConfChangeSingle } from '../raftpb/messages.js';
import { CommandError } from './output.js';

const types: Readonly<Record<string, ConfChangeType>> = {
  v: ConfChangeType.ConfChangeAddNode,
  l: ConfChangeType.ConfChangeAddLearnerNode,
  r: ConfChangeType.ConfChangeRemoveNode,
  u: ConfChangeType.ConfChangeUpdateNode,
};

const maxId = 0xffff_ffff_ffff_ffffn;

/** `v1 l2 r3 u4`: 1 becomes a voter, 2 a learner, 3 is removed, 4 is updated. */
export function parseChanges(text: string): ConfChangeSingle[] {
  if (text === '') return [];
  return text.split(' ').map((token) => {
    if (token.length < 2) throw new CommandError(`unknown token ${token}`);
    const type = types[token[0]!];
    if (type === undefined) throw new CommandError(`unknown input: ${token}`);
    const number = token.slice(1);
    const invalid = (why: string): never => {
      throw new CommandError(`strconv.ParseUint: parsing ${JSON.stringify(number)}: ${why}`);
    };
    if (!/^\d+$/.test(number)) invalid('invalid syntax');
    const nodeId = BigInt(number);
    if (nodeId > maxId) invalid('value out of range');
    return { type, nodeId };
  });
}
