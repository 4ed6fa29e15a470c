// Tests the step to save format 14, and that lab files can no longer use the keys that it converts.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { attemptDirectory, decodeLine, encodeLine } from '#app/store/attempts/journal.ts';
import { migrateSaved } from '#app/store/migrations.ts';
import { LabsFile, ProgressFile } from '#app/store/progress.ts';
import type { Json } from '#lib/json.ts';
import { loadLab } from '#practice/labs/index.ts';
import { loadPage } from '#practice/labs/pages/load.ts';
import { createEmptyProgress } from '#practice/progress/index.ts';
import { formatProgressExport, parseProgressExport } from '#practice/session/progressExport.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { AttemptFixture } from './attempts/fixture.ts';
import { reviewLabs } from './attempts/reviewLab.ts';
import { setSaveFormat } from './savedData.ts';

function createHome(): string {
  const home = mkdtempSync(join(tmpdir(), 'format14-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  return home;
}

const oldKeys = { recreate: 'anew', reachable: 'answers', host: 'machine', eventually: 'comes', settle: 'rest' };
const keys = {
  recreate: 'allowRecreate',
  reachable: 'reachable',
  host: 'host',
  eventually: 'eventually',
  settle: 'settle',
};

function buildLab({ recreate, reachable, host, eventually, settle }: typeof keys): Json {
  const prepare = [settle, 'kubectl create namespace rest'];
  const from = { [host]: 'node01' };
  const checks = [
    { kind: 'unchanged', [recreate]: true },
    { kind: 'probe', tries: [{ from, [reachable]: false }] },
    { kind: 'dns', first: [settle], lookups: [{ from }] },
    { kind: 'output', first: [{ run: settle, expect: 'rest' }] },
  ];
  const steps = [{ prepare, checks, [eventually]: ['pods'] }];
  const values = { machine: ['node01'], first: ['rest'] };
  return { id: 'example', prepare, checks, steps, values, intro: { prepare }, finish: { prepare }, cleanup: prepare };
}

it('renames the old keys of a saved lab, and nothing else', () => {
  const home = createHome();
  new LabsFile(home).change(() => ({ old: buildLab(oldKeys), current: buildLab(keys) }));
  setSaveFormat(join(home, 'labs', 'labs.json'), 13);
  expect(new LabsFile(home).read()).toEqual({ old: buildLab(keys), current: buildLab(keys) });
});

it('keeps the review of an attempt whose check has `rest` in `first`', async () => {
  const [lab]: readonly Json[] = reviewLabs;
  const check = { ...lab.checks[0], kind: 'converge', first: ['settle'], weight: 100 };
  const user = new AttemptFixture([{ ...lab, checks: [check] }]);
  user.session.start(lab.id);
  await user.type('kubectl create configmap offers -n shop');
  user.session.stop();

  const rewrite = (name: string, change: (saved: Json) => Json): void => {
    const path = join(attemptDirectory(user.home, 1), name);
    writeFileSync(path, encodeLine(change(decodeLine(readFileSync(path, 'utf8')))));
  };
  rewrite('header', (saved) => ({ ...saved, by: { format: 13 } }));
  rewrite('setup', (saved) => ({ ...saved, template: { ...lab, checks: [{ ...check, first: ['rest'] }] } }));
  expect(user.summarize('1')).toEqual(['kubectl create configmap offers -n shop: 0, 100 +offers']);
});

it.each([
  ['{kind: unchanged, resource: nodes, name: node01, anew: true}', 'settle', 'unknown field anew'],
  [
    '{kind: probe, tries: [{from: {host: base}, to: {host: a, port: 80}, answers: false}]}',
    'settle',
    'unknown field answers',
  ],
  ['{kind: dns, lookups: [{from: {machine: base}, name: a}]}', 'settle', 'unknown field machine'],
  [
    '{kind: unchanged, resource: nodes, name: a}',
    'rest',
    'a setup step must start with one of: kubectl, ssh, sleep, settle',
  ],
])('rejects a lab file with the check %s and the step %s', (check, step, message) => {
  const yaml = `title: Demo\nprepare: [${step}]\nsteps: [{title: One, text: Do it., checks: [${check}]}]\n`;
  expect(() => loadLab('own/demo', { 'lab.yaml': yaml })).toThrow(message);
});

it('rejects a page with `words`', () => {
  expect(() => loadPage('labs/pages/storage/demo.md', '---\ntitle: Demo\nwords: [pvc]\n---\nText.\n')).toThrow(
    'labs/pages/storage/demo.md:3:1: unknown field words',
  );
});

it('converts the same attempts in a save file and in an export', () => {
  const attempt = {
    lab: 'wl-cronjob-controls',
    real: true as const,
    startedAt: 9,
    at: 5,
    points: 0,
    time: -4,
    hints: 0,
  };
  const converted = [{ ...attempt, time: 0, maxPoints: 87 }];

  const home = createHome();
  new ProgressFile(home).change((draft) => void draft.attempts.push(attempt));
  setSaveFormat(join(home, 'progress', 'progress.json'), 13);
  expect(new ProgressFile(home).read().attempts).toEqual(converted);

  const exported = formatProgressExport({ ...createEmptyProgress(), attempts: [attempt] });
  expect(parseProgressExport(exported.replace(/"format": \d+/, '"format": 12'), 'old.json').attempts).toEqual(
    converted,
  );
});

it('marks the protective check of a saved exam that was not scored', () => {
  const finding = (found: string) => ({ passed: false, findings: [{ expected: 'something', found }] });
  const results = [finding('counts only together with another check that passes'), finding('it was deleted')];
  const saved: Json = { ...createEmptyProgress(), exams: [{ time: 1, tasks: [{ time: 1, results }] }] };

  expect(migrateSaved('progress', saved, { format: 13 }).exams[0]?.tasks[0]?.results).toEqual([
    { passed: false, notScored: true, findings: [] },
    finding('it was deleted'),
  ]);
});

it('resets a negative time in a running exam', () => {
  const exam: Json = { tasks: [{ time: -4 }, { time: 7 }] };
  expect(migrateSaved('exam', exam, { format: 13 })).toEqual({ tasks: [{ time: 0 }, { time: 7 }] });
});

it('rounds the fractional times of a cluster, and ends only the backoff of a failed reconcile', () => {
  const agenda = [
    { seq: 1, at: 5000.75 },
    { seq: 2, at: 7000, failures: 1 },
    { seq: 3, at: 9000.75, failures: 2 },
  ];
  const state = initialClusterState('standard');
  const saved: Json = { ...state, sim: { ...state.sim, now: 1000.75, agenda } };

  expect(migrateSaved('cluster', saved, { format: 13 }).sim).toMatchObject({
    now: 1001,
    agenda: [
      { seq: 3, at: 1001, failures: 2 },
      { seq: 1, at: 5001 },
      { seq: 2, at: 7000, failures: 1 },
    ],
  });
});
