import { join } from 'node:path';
import { peersFolder } from '../runner/toolchains.js';
import { listProblems, loadCases } from './raw/case-list.js';
import { loadTxnCases, txnListProblems } from './txn/txn-case-list.js';
import type { TxnCaseList } from './txn/txn-case-list.js';

/** Loads the shared raw and transaction cases. Throws if a list is inconsistent. */
export function loadCaseLists(): { readonly raw: ReturnType<typeof loadCases>; readonly txn: TxnCaseList } {
  const raw = loadCases(join(peersFolder, 'cases/tikv/raw'));
  const txn = loadTxnCases(join(peersFolder, 'cases/tikv/txn'));
  const problems = [...listProblems(raw), ...txnListProblems(txn)];
  if (problems.length > 0) throw new Error(`the case lists are wrong:\n${problems.join('\n')}`);
  return { raw, txn };
}

/** The cases whose ids start with `PEERS_CASES`, or all cases if it is not set. */
export function selected<Case extends { readonly id: string }>(cases: readonly Case[]): readonly Case[] {
  const prefix = process.env['PEERS_CASES'] ?? '';
  return cases.filter(({ id }) => id.startsWith(prefix));
}
