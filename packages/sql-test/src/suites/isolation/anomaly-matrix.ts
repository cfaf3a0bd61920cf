import { hermitage, isolationProfiles, probeIsolation } from '@tikv-client/sql-schedule';
import type { Anomaly, AnomalyVerdict, IsolationProfile } from '@tikv-client/sql-schedule';
import { isolationLevels } from '@tikv-client/sql-schedule/internal';
import type { Capability } from '@tikv-client/sql-session';
import { defineTest } from '../../suite/test.js';
import type { Test } from '../../suite/test.js';

/** The actual and expected verdict of one anomaly. */
export interface AnomalyFound {
  readonly anomaly: Anomaly;
  readonly profile: IsolationProfile;
  readonly verdict: AnomalyVerdict;
  readonly expected: AnomalyVerdict;
}

/** What each level requires. A test that declares it is skipped before its schema is created. */
const needsOfLevels: Readonly<Record<string, readonly Capability[]>> = {
  RU: ['read-uncommitted'],
  SI: ['snapshot-isolation'],
  SER: ['serializable'],
};

/**
 * One test for each anomaly at each isolation level. It checks whether the server allows the anomaly, or how it
 * prevents it.
 */
export const anomalyMatrix = anomalyTests();

/** Creates the tests of `anomalyMatrix`. `onFound` receives each verdict. */
export function anomalyTests(onFound?: (found: AnomalyFound) => void): readonly Test[] {
  return Object.entries(isolationLevels).flatMap(([level, about]) =>
    Object.entries(hermitage).map(([anomaly, { title }]) =>
      defineTest({
        id: `${anomaly.replaceAll(' ', '-')}.${level}`,
        suite: 'isolation',
        title: `${about}: ${title}`,
        tags: [level],
        needs: needsOfLevels[level] ?? [],
        async run(t) {
          const { product } = t.server;
          const profile = isolationProfiles.find((one) => one.level === level && one.products.includes(product));
          if (profile === undefined) return t.skip(`${product} does not support ${about}`);
          const { clock, signal, schema: database } = t;
          const options = { ...profile.options, database, clock, signal };
          const verdict = await probeIsolation(t.server, anomaly as Anomaly, options);
          const expected = profile.expected[anomaly as Anomaly];
          onFound?.({ anomaly: anomaly as Anomaly, profile, verdict, expected });
          t.note(`${anomaly} under ${profile.name}: ${verdict}`);
          t.expect.equal(verdict, expected, `${anomaly} under ${profile.name}`);
        },
      }),
    ),
  );
}
