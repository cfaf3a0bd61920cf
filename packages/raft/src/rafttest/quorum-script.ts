import { jointCommittedIndex, jointIds, jointVoteResult } from '../quorum/joint.js';
import type { JointConfig } from '../quorum/joint.js';
import { majorityCommittedIndex, majorityVoteResult, sortedIds, unlimitedIndex } from '../quorum/majority.js';
import { id } from './script-command.js';
import type { Command } from './script-command.js';

/** Runs one command of etcd's `quorum` scripts, which compute a vote result or a committed index. */
export function performQuorumCommand({ name, args }: Command): string {
  const given = new Map(args.inOrder().map((arg) => [arg.name, arg.values]));
  const incoming = (given.get('cfg') ?? []).map(id);
  const second = given.get('cfgj');
  const outgoing = second === undefined || second[0] === 'zero' ? [] : second.map(id);
  const config: JointConfig = { incoming: new Set(incoming), outgoing: new Set(outgoing) };

  // Values map to members in order of first appearance. `_` marks a member that has not responded.
  const members = [...new Set([...incoming, ...outgoing])];
  const values = (name === 'vote' ? given.get('votes') : given.get('idx')) ?? [];
  if (members.length !== values.length) {
    const ids = sortedIds(members).map((member) => `${member}:{}`);
    const numbers = values.map((value) => ({ _: '0', n: '1', y: '2' })[value] ?? value);
    return `error: mismatched input (explicit or _) for voters map[${ids.join(' ')}]: [${numbers.join(' ')}]`;
  }
  const known = members.flatMap((member, at) => (values[at] === '_' ? [] : [[member, values[at]!] as const]));

  if (name === 'vote') {
    const votes = new Map(known.map(([member, vote]) => [member, vote === 'y']));
    return second === undefined ? majorityVoteResult(config.incoming, votes) : jointVoteResult(config, votes);
  }
  if (name !== 'committed') throw new TypeError(`unknown command: ${name}`);
  const acked = new Map(known.map(([member, index]) => [member, BigInt(index)]));
  const indexOf = (member: bigint): bigint | undefined => acked.get(member);
  const committed =
    second === undefined ? majorityCommittedIndex(config.incoming, indexOf) : jointCommittedIndex(config, indexOf);
  return `${chart(jointIds(config), acked)}${committed === unlimitedIndex ? '∞' : committed}`;
}

/** Draws a bar for each member, whose length is the number of members with a lower index. */
function chart(members: ReadonlySet<bigint>, acked: ReadonlyMap<bigint, bigint>): string {
  const { size } = members;
  if (size === 0) return '<empty majority quorum>';
  const indexOf = (member: bigint): bigint => acked.get(member) ?? 0n;
  let text = `${' '.repeat(size)}    idx\n`;
  for (const member of sortedIds(members)) {
    const index = indexOf(member);
    const behind = [...members].filter((other) => indexOf(other) < index).length;
    const bar = acked.has(member) ? `${'x'.repeat(behind)}>${' '.repeat(size - behind)}` : `?${' '.repeat(size)}`;
    text += `${bar} ${String(index).padStart(5)}    (id=${member.toString(16)})\n`;
  }
  return text;
}
