import { expect, test } from 'vitest';
import { FaultPlanner } from './fault-planner.js';
import { faultKinds, formatPlan, parsePlan } from './fault.js';
import type { Access, FaultKind, Plan } from './fault.js';
import { RequestLog } from './request-log.js';

function plans(kinds: readonly FaultKind[]): Plan[] {
  const requests: Access[][] = [['read', 'write', 'read', 'read'], [], ['read']];
  const logs = requests.map((accesses) => {
    const log = new RequestLog();
    for (const access of accesses) log.add(access, { ok: true });
    return log;
  });
  const planner = new FaultPlanner(kinds, logs);
  return Array.from({ length: 50 }, (_, at) => planner.plan(at + 1));
}

test('every turning point gets a pause, and at a write also a short one, with the timing of the run without faults', () => {
  const exact = plans(faultKinds).filter(({ seed }) => seed === 0);
  const points = ['after-read-2', 'after-write-1', 'after-write-1:short', 'before-write-1', 'before-write-1:short'];
  expect(exact.map(formatPlan).sort()).toEqual(points.map((point) => `0 p0:pause:${point}`));
});

test.each<[readonly FaultKind[]]>([[faultKinds], [['crash']]])(
  '%j strike every process that sends requests',
  (kinds) => {
    const faults = plans(kinds).flatMap((plan) => plan.faults);
    expect(new Set(faults.map(({ kind }) => kind))).toEqual(new Set(kinds));
    expect(new Set(faults.map(({ process }) => process))).toEqual(new Set([0, 2]));
  },
);

test('a plan survives formatting and parsing', () => {
  for (const plan of [...plans(faultKinds), ...plans([])])
    expect(parsePlan(formatPlan(plan), 3, faultKinds)).toEqual(plan);
});

test('a plan can strike several writes of one process, but none twice', () => {
  const targets = plans(['lost-response']).map(({ faults }) =>
    faults.filter(({ process, access }) => process === 0 && access === 'write').map(({ nth }) => nth),
  );
  expect(Math.max(...targets.map(({ length }) => length))).toBeGreaterThan(1);
  for (const writes of targets) expect(writes).toEqual([...new Set(writes)]);
});
