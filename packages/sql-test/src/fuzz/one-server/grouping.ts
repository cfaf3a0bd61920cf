import type { OrderGroup } from '../../suite/result.js';
import type { Finding } from './case-kind.js';
import { signatureFeatures } from './features.js';

const noFeatures = 'a plain table';

/** Names the check and the features of a shrunk finding. Users' files of accepted findings contain these texts. */
export function signatureOf({ check, error, testCase }: Pick<Finding, 'check' | 'error' | 'testCase'>): string {
  const features = signatureFeatures.filter((feature) => testCase.features.includes(feature));
  return `${check}: ${error === undefined ? '' : `${error.errno} `}with ${features.join(', ') || noFeatures}`;
}

/** Splits a signature into its check, with the error number if there is one, and its features. */
export function parseSignature(signature: string | undefined): { symptom: string; features: string[] } {
  const [symptom = '', list = noFeatures] = signature?.split(' with ') ?? [];
  return { symptom, features: list === noFeatures ? [] : list.split(', ') };
}

/**
 * Makes a finding a variant of one that fails the same check with a subset of its features. Shrinking often cannot
 * remove a feature that only sets the stage, such as a unique key that makes a REPLACE delete a row. All schedules of an
 * outage form one group, which comes first.
 */
export function groupFindings(findings: readonly OrderGroup[]): OrderGroup[] {
  const all = findings
    .map((finding) => ({ finding, ...parseSignature(finding.signature) }))
    .toSorted((a, b) => a.features.length - b.features.length || a.symptom.length - b.symptom.length);
  const simplest = all.map(({ symptom, features }) =>
    all.find((other) => other.symptom === symptom && other.features.every((one) => features.includes(one))),
  );
  return all.flatMap((head) => {
    const members = all.filter((_, at) => simplest[at] === head).map(({ finding }) => finding);
    if (members.length <= 1) return members;
    return {
      ...head.finding,
      orders: members.reduce((sum, { orders }) => sum + orders, 0),
      variants: members.slice(1),
    };
  });
}
