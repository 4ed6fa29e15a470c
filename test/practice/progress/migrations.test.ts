// Tests the upgrade of progress from before practice and tests were separate. The expected values are those that the
// last such release computed, and must never change.
import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import {
  createEmptyProgress,
  type LabAttempt,
  recordAttempt,
  type UserProgress,
  upgradeLegacyProgress,
  validateProgress,
} from '#practice/progress/index.ts';
import { outlineLegacyIncident } from '#practice/progress/migrations/incidents.ts';

const hour = 3600_000;

function upgrade(attempts: readonly object[], more: Partial<UserProgress> = {}): UserProgress {
  const filled = attempts.map(
    (fields, i): LabAttempt => ({
      lab: 'a',
      startedAt: i * hour,
      at: i * hour + 9,
      points: 100,
      time: 9,
      hints: 0,
      ...fields,
    }),
  );
  return upgradeLegacyProgress({ ...createEmptyProgress(), attempts: filled, ...more });
}

it.each([
  ['a solve', [{}], [100]],
  ['a hint', [{ hints: 1, helpAtSubmission: { hints: 1, solution: false } }], [80]],
  ['the solution', [{ helped: true, helpAtSubmission: { hints: 0, solution: true } }], [0]],
  ['a fix after a failed check', [{ firstPoints: 70 }], [73]],
  ['a failed check and the solution in unknown order', [{ firstPoints: 60, helped: true }], [30]],
  ['a failure, a reset and a solve', [{ points: 0 }, {}], [10, undefined]],
  ['a failure and a solve two days later', [{ points: 0 }, { startedAt: 48 * hour, at: 49 * hour }], [0, undefined]],
  ['a hint, a reset and a solve', [{ points: 0, hints: 1, unchecked: true }, { earlierHints: 1 }], [80, undefined]],
  ['a lab that was opened days before', [{ seen: true }], [undefined]],
])('%s keeps its value as evidence', (_, attempts, scores) => {
  expect(upgrade(attempts).attempts.map(({ legacy }) => legacy && Math.round(legacy.score * 100))).toEqual(scores);
});

it('practice that continues an old attempt does not change its evidence', () => {
  const progress = upgrade([{ points: 40 }]);
  recordAttempt(progress, { lab: 'a', startedAt: 0, at: hour, points: 100, time: hour, hints: 2 });
  expect(progress.attempts).toMatchObject([{ points: 100, legacy: { score: 0.4, at: 9, points: 40, time: 9 } }]);
});

it('saves a result without a date, so that practice cannot replace it', () => {
  const record = { best: 80, attempts: 1, checks: 1, hints: 0, solutionSeen: false };
  const { labs } = upgrade([{}], { labs: { a: record, once: record, twice: { ...record, checks: 2 } } });
  expect(Object.values(labs).map(({ undated }) => undated)).toEqual([
    undefined,
    { points: 80, time: 0 },
    { points: 80, time: 0, seen: true },
  ]);
});

it('takes the outline of a generated task from its saved shape, whatever its seed draws today', () => {
  const shape = 'gen-cluster/drain/budget';
  const progress = upgrade([
    { lab: 'gen-cluster-3-1', shape },
    { lab: 'gen-cluster-3-2', shape: 'gen-cluster/gone' },
  ]);
  expect(progress.attempts.map(({ outline }) => outline)).toEqual([
    {
      title: 'Drain a node for maintenance',
      domain: 'cluster-architecture',
      competency: 'Manage the lifecycle of Kubernetes clusters',
      ...{ skills: ['node-maintenance'], difficulty: 3, minutes: 7, goal: 'drain', shape },
    },
    undefined,
  ]);
  expect(validateProgress(JSON.parse(JSON.stringify(progress)))).toBeUndefined();
});

it('gives incidents the faults, skills and target time that they had', () => {
  expect(upgrade([{ lab: 'incident-1-0' }]).attempts[0]?.outline).toMatchObject({
    title: 'Incident 0, level 1: The application is failing',
    ...{ faults: ['service-protocol'], skills: ['service-failures', 'services'], minutes: 7 },
  });
  const lines = [1, 2, 3].flatMap((level) =>
    Array.from({ length: 40 }, (_, seed) => {
      const { faults, skills, minutes } = outlineLegacyIncident(`incident-${level}-${seed}`) ?? {};
      return `incident-${level}-${seed} ${faults} ${skills} ${minutes}`;
    }),
  );
  expect(createHash('sha256').update(lines.join('\n')).digest('hex').slice(0, 16)).toBe('7363c2a619249b8a');
});
