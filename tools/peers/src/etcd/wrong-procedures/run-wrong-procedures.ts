import { summary, verdictOf } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import { buildEtcd } from '../../runner/toolchains.js';
import { commandOf, engineNames, ourProgram } from '../our-program.js';
import { findHarm } from './find-harm.js';
import type { Product } from './machine.js';
import { procedures } from './procedures.js';

/**
 * Makes each mistake on etcd and on both engines. On ours it must be harmless or, if no server can detect it, do no harm
 * that it does not do on etcd. `PEERS_PROCEDURES` selects titles by a regular expression.
 */
export async function runWrongProcedures(): Promise<PeerResult> {
  const { etcd, etcdctl, etcdutl } = buildEtcd();
  const products: Product[] = [
    { name: 'etcd', command: [etcd], restorer: [etcdutl] },
    ...engineNames.map((name) => ({ ...ourProgram(name), name, restorer: commandOf('etcd-raft') })),
  ];
  const selected = new RegExp(process.env['PEERS_PROCEDURES'] ?? '');
  const verdicts: Verdict[] = [];
  const notes: string[] = [];
  for (const procedure of procedures.filter(({ title }) => selected.test(title))) {
    const results = await Promise.allSettled(products.map((product) => findHarm(procedure, product, etcdctl)));
    const onEtcd = results[0]!.status === 'fulfilled' ? results[0]!.value : [];
    const texts = results.map((result, at) => {
      const { name } = products[at]!;
      const allowed = name === 'etcd' || procedure.isUndetectable === true ? onEtcd : [];
      const isGood = result.status === 'fulfilled' && result.value.every((harm) => allowed.includes(harm));
      const text = result.status === 'fulfilled' ? result.value.join(', ') || 'harmless' : String(result.reason);
      verdicts.push(verdictOf(`${name}/${procedure.title}`, isGood ? undefined : text));
      return `${name}: ${text}`;
    });
    notes.push(`${procedure.title}. ${texts.join('; ')}`);
  }
  return { ...summary({ name: 'etcd-wrong-procedures', about: '' }, '3.7.1', verdicts), notes };
}
