// Tests the exam report, which is derived only from check results, times and earlier mistakes.
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { formatExamReport, reportMarkdown } from '#app/cli/text/reportText.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import { stripStyles } from '#app/ui/text/width.ts';
import type { CheckResult, Drill, Finding, Lab } from '#practice/labs/index.ts';
import {
  classifyMistakes,
  createEmptyProgress,
  type ExamRecord,
  type LabAttempt,
  recordAttempt,
  type TaskRecord,
  type UserProgress,
} from '#practice/progress/index.ts';
import { StudyModel } from '#practice/progress/study/index.ts';
import { excuseStartingState } from '#practice/session/exams/mistakes.ts';
import { buildExamReport } from '#practice/session/exams/report.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { initialClusterState } from '../../labs/learner.ts';

const formatWholeReport = (...args: Parameters<typeof formatExamReport>): string =>
  [...formatExamReport(...args)].join('');

// Otherwise, the suggested commands would name the script of Vitest's worker.
beforeAll(() => void vi.stubEnv('CKA_LAB_SHELL', '1'));
afterAll(() => void vi.unstubAllEnvs());

const minute = 60_000;
const began = Date.parse('2026-03-02T18:00:00Z');
const style = { theme: createTheme(0), width: 100, translations: loadTranslations('en') };

const result = (kind: string, title: string, weight: number, ...findings: Finding[]): CheckResult => ({
  ...{
    id: title,
    kind,
    title,
    weight,
    passed: findings.length === 0,
    points: findings.length === 0 ? weight : 0,
    findings,
  },
  ...(findings.length > 0 ? { why: 'Others rely on it.' } : {}),
});

interface TaskFixture extends Partial<TaskRecord> {
  lab: string;
  results: CheckResult[];
}

const exam = (startedAt: number, tasks: TaskFixture[], passed = 120): ExamRecord => {
  const whole = tasks.map(
    (task, i): TaskRecord => ({
      ...{
        n: i + 1,
        title: `About ${task.lab}`,
        domain: 'troubleshooting',
        competency: 'Troubleshoot clusters and nodes',
        weight: 20,
        minutes: 6,
        time: 6 * minute,
      },
      ...{
        opened: true,
        attempted: true,
        flagged: false,
        answered: false,
        points: task.results.reduce((sum, { points }) => sum + points, 0),
      },
      ...task,
    }),
  );
  const score = whole.reduce((sum, { points, weight }) => sum + (points * weight) / 100, 0);
  return {
    exam: 'mock-x',
    title: 'Mock exam X',
    seed: 4,
    practice: false,
    startedAt,
    at: startedAt + passed * minute,
    time: passed * minute,
    duration: 120 * minute,
    score,
    pass: 66,
    tasks: whole,
  };
};

const labOf = (id: string, solution: string): Lab =>
  ({
    id,
    title: `About ${id}`,
    competency: 'Troubleshoot clusters and nodes',
    skills: [id],
    minutes: 6,
    difficulty: 2,
    domain: 'troubleshooting',
    explanation: `Why ${id}.`,
    solution,
    checks: [],
  }) as unknown as Lab;

const labs = [
  labOf('roles', 'kubectl create role reader --verb=get --resource=pods\n'),
  labOf('nodes', 'ssh node01 sudo systemctl enable kubelet\n'),
  ...['web', 'disk', 'late'].map((id) => labOf(id, `kubectl get ${id}\n`)),
];
const drills = [{ id: 'dr-role', group: 'rbac', par: 20, solution: [], skills: ['roles'] }] as unknown as Drill[];
const pages = [
  {
    id: 'nodes',
    group: 'troubleshooting',
    title: 'Nodes that are not ready',
    competency: 'Troubleshoot clusters and nodes',
    skills: ['nodes'],
    profile: 'standard',
    keywords: [],
    text: '',
  },
] as const;
const skills = [{ id: 'roles', title: 'Roles and bindings', domain: 'troubleshooting', competency: '' }] as const;

function reportAfter(record: ExamRecord, before: Partial<UserProgress> = {}) {
  const progress = { ...createEmptyProgress(), ...before, exams: [...(before.exams ?? []), record] };
  const store = createMemorySessionStore(labs, initialClusterState, () => record.at, { drills, pages, skills });
  store.changeProgress((draft) => void Object.assign(draft, progress));
  return buildExamReport(record, progress, {
    labs,
    pages: [],
    model: new StudyModel(store),
    goalOf: () => 'Make the Role `reader`.',
  });
}

const elsewhere: Finding = {
  expected: 'role reader in namespace shop',
  found: 'role reader is in namespace default',
  slip: 'namespace',
};
const closed: Finding = { expected: 'an answer', found: 'none' };

it('says that a failed hard exam does not count', () => {
  const record: ExamRecord = { ...bad, exam: 'hard', title: 'Hard exam', part: true };
  expect(formatWholeReport(reportAfter(record), style).split('\n')[2]).toBe(
    'A hard exam that is not passed changes neither your estimate nor your recent exam.',
  );
});

it.each([20, 90])('gives a set with %i points no verdict and no pass mark', (score) => {
  const record: ExamRecord = { ...bad, exam: 'topic', title: 'New tasks: Helm', part: true, score };
  const text = stripStyles(formatWholeReport(reportAfter(record), style));

  expect(text.split('\n').slice(1, 3)).toEqual([
    `${score} of 100 points, time 2:00:00 of 2:00:00`,
    'Tasks on a topic of your choice can prove skills, but do not change your estimate.',
  ]);
  expect(text).not.toMatch(/\b66\b|to pass/);
});

it('reports a low score in the first exam without a verdict', () => {
  const record = exam(began, [{ lab: 'web', results: [result('http', 'Responds', 100)] }]);
  const reportOf = (id: string): string => reportMarkdown(reportAfter({ ...record, exam: id }), style.translations);
  expect(reportOf('placement')).toContain('**20 of 100 points**');
  expect(reportOf('mock-x')).toContain('**20 of 100 points: not passed (66 to pass)**');
});

const bad = exam(began, [
  {
    lab: 'roles',
    results: [result('object', 'There is a role', 60, elsewhere), result('object', 'There is an account', 40)],
    answered: true,
  },
  {
    lab: 'nodes',
    results: [
      result('host', 'The kubelet runs', 50),
      result('reboot', 'It does after a reboot', 50, {
        expected: 'a kubelet, after a reboot of node01',
        found: 'inactive',
        slip: 'reboot',
      }),
    ],
    time: 19 * minute,
  },
  { lab: 'web', results: [result('probe', 'Clients reach it', 100, closed)], time: 22 * minute },
  {
    lab: 'disk',
    results: [result('object', 'It is bound', 100)],
    domain: 'storage',
    competency: 'Manage persistent volumes and persistent volume claims',
  },
  {
    lab: 'late',
    attempted: false,
    results: [result('object', 'It is there', 100)].map((one) => ({ ...one, passed: false, points: 0 })),
    opened: false,
    time: 0,
    minutes: 5,
  },
]);

const before = {
  exams: [
    exam(
      began - 90 * 24 * 60 * minute,
      [{ lab: 'roles', results: [result('probe', 'Clients reach it', 100, closed)] }],
      80,
    ),
  ],
  attempts: [
    { lab: 'web', startedAt: 1, at: 2, points: 100, time: 3, hints: 0, faults: ['namespace'] },
  ] as LabAttempt[],
};

it('renders the full report for an exam that ran out of time', () => {
  expect(stripStyles(formatWholeReport(reportAfter(bad, before), style))).toMatchSnapshot('text');
  expect(reportMarkdown(reportAfter(bad, before), style.translations)).toMatchSnapshot('Markdown');
  const korean = { ...style, translations: loadTranslations('ko') };
  expect(stripStyles(formatWholeReport(reportAfter(bad, before), korean))).toMatchSnapshot('Korean');
});

it('on a terminal, starts with the lost points, and gives a solved task one line', () => {
  const passed = result('probe', 'It runs', 50);
  const failed = result('probe', 'Clients reach it', 50, closed);
  const record = exam(began, [
    { lab: 'incident-1-7', title: 'Incident 7, level 1: A node is unhealthy', results: [passed, passed] },
    { lab: 'web', results: [passed, failed] },
    { lab: 'roles', results: [failed, failed] },
  ]);
  expect(stripStyles(formatWholeReport(reportAfter(record, before), style, { isBrief: true }))).toMatchSnapshot();
});

it.each<[string, ExamRecord, string[], string[]]>([
  [
    'a good one',
    exam(
      began,
      labs.map(({ id }) => ({ lab: id, results: [result('object', 'It is there', 100)] })),
      30,
    ),
    [
      'You earned full points on every task, with 90 minutes remaining.',
      'You averaged 0:18 per point. To earn 66 points in 120 minutes, you need to average 1:49 or less.',
    ],
    ['recommended'],
  ],
  [
    'one that was finished after a minute',
    exam(
      began,
      labs.map(({ id }) => ({ lab: id, results: [], opened: false, attempted: false, time: 0 })),
      1,
    ),
    ['You finished the exam after 1 minute and opened no tasks, so there is not enough data to analyze.'],
    ['20 points, never opened', '20 points, never opened', '20 points, never opened', '20 points, never opened'],
  ],
])('%s', (_, record, advice, next) => {
  const report = reportAfter(record);
  expect([report.advice, report.faults, report.next.map(({ why }) => why)]).toEqual([advice, [], next]);
});

describe('mistakes', () => {
  const excess: Finding = { expected: 'only the permissions that the task names', found: 'more', slip: 'allowed' };

  it('do not include what the task started with, although its finding stays', () => {
    const scoreOf = (...findings: Finding[]) => ({
      points: 0,
      passed: false,
      results: [result('authz', 'Access', 100, ...findings)],
    });
    const { slip: _, ...inherited } = excess;
    expect(excuseStartingState(scoreOf(excess, elsewhere), () => scoreOf(excess))).toEqual(
      scoreOf(inherited, elsewhere),
    );
    expect(excuseStartingState(scoreOf(excess), () => scoreOf(closed))).toEqual(scoreOf(excess));
    expect(excuseStartingState(scoreOf(closed), () => expect.unreachable())).toEqual(scoreOf(closed));
  });

  it('name the skill of the tasks that lost points, not the kind of their checks, and none of a task that was only read', () => {
    const listMistakes = (attempted: boolean): string[] => {
      const results = [result('host', 'It runs', 50, closed), result('authz', 'Access', 50, excess)];
      return reportAfter(exam(began, [{ lab: 'roles', results, attempted }]), before).faults.map(({ text }) => text);
    };
    expect(listMistakes(true)).toEqual([
      'You repeatedly lost points on "Roles and bindings" (task 1, and once in earlier attempts).',
    ]);
    expect(listMistakes(false)).toEqual([]);
  });

  it('include an undiagnosed omission only if the task is from a release without diagnoses', () => {
    const current = exam(began, [{ lab: 'web', results: [result('authz', 'Access', 50, excess)] }]);
    const old = { ...current, tasks: current.tasks.map(({ attempted: _, ...task }) => task) };
    const listKinds = (record: ExamRecord) => reportAfter(record).faults.map(({ fault }) => fault);
    expect([listKinds(current), listKinds(old)]).toEqual([[], ['allowed']]);
  });

  it('a missing file counts as a careless mistake only if the task was started', () => {
    const missing = result('file', 'The answer', 50, {
      expected: 'file a.txt',
      found: 'there is none',
      slip: 'unwritten',
    });
    expect([classifyMistakes([missing]), classifyMistakes([missing, result('object', 'It is there', 50)])]).toEqual([
      ['check/file'],
      ['unwritten'],
    ]);
  });

  it('rechecking a lab keeps careless mistakes and drops those for unfinished work', () => {
    const progress = createEmptyProgress();
    const attempt = { lab: 'web', startedAt: 1, time: 1, hints: 0 };
    recordAttempt(progress, { ...attempt, at: 2, points: 0, faults: ['namespace', 'check/probe', 'unwritten'] });
    recordAttempt(progress, { ...attempt, at: 3, points: 100 });
    expect(progress.attempts).toEqual([{ ...attempt, at: 3, points: 100, firstPoints: 0, faults: ['namespace'] }]);
  });
});

it('keeps the points but not the item numbers of a result whose lab has other items today', () => {
  const saved = result('object', 'The Pod runs', 100);
  const { tasks } = reportAfter(exam(began, [{ lab: 'web', results: [{ ...saved, items: [2] }] }]));

  expect(tasks).toMatchObject([{ points: 100 }]);
  expect(tasks[0]?.results).toEqual([saved]);
});
