// Tests which slips of labs, tests and exams are saved and shown, with commands that are typed in a terminal.
import { describe, expect, it } from 'vitest';
import { slipFields } from '#app/cli/text/progressText.ts';
import { describeCheckResult } from '#app/cli/text/resultText.ts';
import { readLabs } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { describeSlip } from '#app/ui/text/slips.ts';
import { generateTask } from '#practice/families/index.ts';
import type { Lab } from '#practice/labs/index.ts';
import type { SlipKind } from '#practice/labs/slips.ts';
import type { LabAttempt } from '#practice/progress/index.ts';
import { enterTest } from '#practice/session/labs/enter.ts';
import { parseProgressExport } from '#practice/session/progressExport.ts';
import { completeStagedResult } from '#practice/session/review/index.ts';
import { AttemptFixture } from './fixture.ts';
import { reviewLabs } from './reviewLab.ts';

const offers = reviewLabs[0] as Lab;
const create = 'k create cm offers -n shop';
const answer = 'echo done > answer.txt';

const withCheck = (task: string, solution: string, check: object): Lab => ({
  ...offers,
  task,
  solution: `${solution}\n`,
  checks: [{ id: 'goal', title: 'The goal is reached', weight: 100, ...check }] as readonly object[] as Lab['checks'],
});

const hasData = (resource: string, that: string): object => ({
  ...{ kind: 'object', resource, namespace: 'shop', name: 'offers' },
  conditions: [{ that, expect: 'the right data' }],
});

const createSize = 'kubectl create cm offers -n shop --from-literal=size=large';
const isLarge = hasData('configmaps', 'object.data.size == "large"');
const stated = withCheck(
  'Create the ConfigMap `offers` in namespace `shop`, with `size` set to `large`.',
  createSize,
  isLarge,
);
const unstated = withCheck(
  'Create the ConfigMap `offers` in namespace `shop`, with the greatest `size`.',
  createSize,
  isLarge,
);
const secret = withCheck(
  'Create the Secret `offers` in namespace `shop`, with `code` set to `opensesame`.',
  'kubectl create secret generic offers -n shop --from-literal=code=opensesame',
  hasData('secrets', 'object.data.code == "b3BlbnNlc2FtZQ=="'),
);
const bind = 'kubectl create rolebinding ana -n shop --user=ana --clusterrole';
const reader = withCheck('Let the user `ana` read Pods in namespace `shop`, with `view`.', `${bind}=view`, {
  kind: 'authz',
  user: 'ana',
  allow: [{ verbs: ['get'], resources: ['pods'], namespace: 'shop' }],
  deny: [{ verbs: ['delete'], resources: ['pods'], namespace: 'shop' }],
});
const stoppedKubelet = readLabs().find(({ id }) => id === 'ts-kubelet-stopped') as Lab;

const itemized: Lab = {
  ...offers,
  task: '1. Create the ConfigMap `offers` in namespace `shop`.\n2. Set its key `size` to `large`.\n3. Delete the ConfigMap `prices`.\n',
  skills: ['configmaps', 'manifests'],
  solution: `${createSize}\nkubectl delete cm prices -n shop\n`,
  checks: [
    hasData('configmaps', 'true'),
    isLarge,
    { kind: 'absent', goal: true, resource: 'configmaps', namespace: 'shop', name: 'prices' },
  ].map((check, i) => ({
    ...{ id: `item-${i + 1}`, kind: 'object', title: 'The item is done', weight: i === 0 ? 40 : 30 },
    ...{ items: [i + 1], skills: [i < 2 ? 'configmaps' : 'manifests'], ...check },
  })),
};
const remove = 'k delete cm prices -n shop';

interface Work {
  lab: Lab;
  lines: readonly string[];
  isTest?: boolean;
}

const careful: Work = { lab: offers, lines: [create, answer] };

const work = {
  namespace: { lab: offers, lines: ['k create cm offers', answer] },
  name: { lab: offers, lines: ['k create cm offer -n shop', answer] },
  file: { lab: offers, lines: [create, 'echo done > answr.txt'] },
  unwritten: { lab: offers, lines: [create, 'k get po -n shop -o name > answer.txt'] },
  changed: { lab: offers, lines: [create, 'k delete cm prices -n shop', answer] },
  value: { lab: stated, lines: ['k create cm offers -n shop --from-literal=size=small'] },
  anew: { lab: offers, lines: [create, 'k get cm prices -n shop -o yaml | k replace --force -f -', answer] },
  reboot: { lab: stoppedKubelet, lines: ['ssh NODE sudo systemctl start kubelet'] },
  allowed: { lab: reader, lines: [`${bind}=edit`] },
  unapplied: { lab: offers, lines: [`${create} --dry-run=client -o yaml > cm.yaml`, answer] },
  error: { lab: offers, lines: [`${create} --from-literal`, answer] },
  unverified: { lab: stated, lines: [create], isTest: true },
  omitted: { lab: itemized, lines: [createSize], isTest: true },
} satisfies Partial<Record<SlipKind, Work>>;

/** Each answer is to another task. */
class Learner {
  private readonly labs = [...reviewLabs];
  readonly fixture = new AttemptFixture(this.labs);
  readonly session = this.fixture.session;

  async begin({ lab: template, lines, isTest }: Work): Promise<void> {
    const lab = { ...template, id: `wl-task-${this.labs.length}` };
    this.labs.push(lab);
    if (isTest) enterTest(this.fixture.store, lab);
    else this.session.start(lab.id);
    this.session.taskShown();
    const [node = ''] = /\bnode\d+/.exec(this.session.opened().lab.solution) ?? [];
    await this.fixture.type(...lines.map((line) => line.replace('NODE', node)));
    this.fixture.wait(30);
  }

  /** Returns the note that `cka-lab check` prints below the score. */
  grade(): string {
    const { session } = this;
    const score = session.opened().kind === 'test' ? session.submit() : session.check();
    session.reviews.addDiagnosis(score);
    return describeCheckResult(session, session.opened(), score.passed);
  }

  async answer(given: Work): Promise<string> {
    await this.begin(given);
    return this.grade();
  }

  get shown(): string[] {
    return this.session.progress.snapshot().slips.map(({ kind }) => kind);
  }

  get saved(): string[] {
    return this.fixture.store
      .readProgress()
      .attempts.flatMap(({ slips = [] }) => slips)
      .map((slip) => `${slip.kind}, ${slip.points}: ${slip.command} | ${describeSlip(slip, loadTranslations('en'))}`);
  }
}

it('saves the kind, the cost, the command and one sentence', { tags: ['nightly'] }, async () => {
  const learner = new Learner();
  const { reboot: _, ...others } = work;
  for (const each of Object.values(others)) await learner.answer(each);
  expect(learner.saved.map((line) => line.split(',')[0])).toEqual(Object.keys(others));
  expect(learner.saved.join('\n')).toMatchSnapshot();
});

// test/practice/session/drills/recurringSlips.proof.ts has the kinds that drills can show.
it.each(['anew', 'reboot', 'allowed', 'unapplied', 'error', 'unverified', 'omitted'] as const)(
  'names %s first, if it is in a third of the answers',
  { tags: ['nightly'] },
  async (kind) => {
    const learner = new Learner();
    for (const each of [work[kind], work.name, careful, work[kind]]) await learner.answer(each);
    expect(learner.shown).toEqual([kind]);
  },
);

it('names a recurring slip, and then that it has stopped', { tags: ['nightly'] }, async () => {
  const learner = new Learner();
  expect(await learner.answer(work.namespace)).toBe('');
  expect(await learner.answer(work.namespace)).toBe('Wrong namespace, for the second time.');
  learner.grade();
  await learner.fixture.type(create);
  expect(learner.grade()).toBe('');
  expect(slipFields(learner.session.progress.view().slips)).toMatchObject([
    {
      kind: 'namespace',
      count: 2,
      examples: ['wl-task-3', 'wl-task-2'].map((lab) => ({ lab, command: 'k create cm offers' })),
    },
  ]);
  const notes: string[] = [];
  while (learner.shown.length > 0 && notes.length < 15) notes.push(await learner.answer(careful));
  expect(notes).toEqual([...Array(9).fill(''), 'No longer among your slips: Wrong namespace.']);
});

it('saves nothing for a slip that was repaired unasked, for unfinished work, or for a hint on an unapplied file', async () => {
  const learner = new Learner();
  await learner.answer({ lab: offers, lines: [...work.namespace.lines, 'k delete cm offers', create] });
  await learner.answer({ lab: offers, lines: [create] });
  await learner.answer({ lab: stated, lines: [create] });
  await learner.begin(work.unapplied);
  learner.session.hint();
  expect(learner.saved).toEqual([]);
});

it('saves a slip that a hint has found, but no other mistake', async () => {
  const learner = new Learner();
  await learner.answer({ lab: unstated, lines: [`${create} --from-literal=size=small`] });
  await learner.fixture.type('k delete cm offers -n shop', createSize);
  expect(learner.grade()).toBe('');
  await learner.begin(work.name);
  learner.session.hint();
  expect(learner.saved).toEqual([expect.stringMatching(/^name, 50: k create cm offer -n shop /)]);
});

it('exports slips without the values of Secrets', async () => {
  const learner = new Learner();
  await learner.answer({ lab: secret, lines: ['k create secret generic offers --from-literal=code=opensesame'] });
  await learner.answer({
    lab: secret,
    lines: ['k create secret generic offers -n shop --from-literal=code=opensesam'],
  });
  const exported = learner.session.progress.exported();
  expect(exported).not.toMatch(/opensesam|b3BlbnNlc2Ft/);
  expect(parseProgressExport(exported, 'p.json').attempts[0]?.slips).toMatchObject([
    { kind: 'namespace', command: 'k create secret generic offers --from-literal=code=<omitted>' },
  ]);
});

it.each<[string, (learner: Learner) => unknown]>([
  ['submits it', (learner) => learner.grade()],
  ['stops it', ({ session }) => session.stop()],
  ['starts another lab', ({ session }) => session.start(offers.id)],
  ['interrupts the diagnosis', ({ session }) => session.submit()],
  [
    'interrupts the diagnosis and corrects the mistake',
    async ({ session, fixture }) => {
      session.submit();
      await fixture.type('k delete cm offer -n shop', create);
    },
  ],
])('saves the slip of a test, and opens no loss, if the user %s', async (_, leave) => {
  const learner = new Learner();
  const { reviews, progress } = learner.session;
  await learner.begin({ ...work.name, isTest: true });
  await leave(learner);
  completeStagedResult(reviews.openPendingDiagnoses());

  const [test] = learner.fixture.store.readProgress().attempts;
  expect(test).toMatchObject({ mode: 'test', slips: [{ kind: 'name', command: 'k create cm offer -n shop' }] });
  expect([test?.awaitsDiagnosis, progress.snapshot().losses]).toEqual([undefined, []]);
});

describe('the slips of a test cost only what correcting them gains', () => {
  const job = (flags: string, image = '1.36'): string =>
    `k create job ratings ${flags} --image=busybox:${image} -- sleep 3`;
  const manifest = (namespace: string, spec: string, image = '1.36'): string =>
    `echo '{apiVersion: batch/v1, kind: Job, metadata: {name: ratings, namespace: ${namespace}}, spec: {${spec}, template: {spec: {restartPolicy: Never, containers: [{name: ratings, image: "busybox:${image}", command: [sleep, "3"]}]}}}}' | sed '1i ---' | k apply -f -`;
  const complete = 'completions: 3, parallelism: 2, activeDeadlineSeconds: 120';

  it.each([
    ['a wrong tag beside items that are not begun', job('-n fjord', '1.35'), 'value', 43],
    ['a wrong namespace beside them', job(''), 'namespace', 43],
    ['both beside them', job('', '1.35'), 'namespace', 43],
    ['a wrong tag in a complete answer', manifest('fjord', complete, '1.35'), 'value', 100],
    ['a wrong namespace in it', manifest('default', complete), 'namespace', 100],
    ['both in it', manifest('default', complete, '1.35'), 'namespace', 100],
  ])('with %s', async (_, line, kind, corrected) => {
    const learner = new Learner();
    const lab = generateTask({ family: 'gen-workloads', level: 2, seed: 85329 });
    await learner.answer({ lab, lines: [line], isTest: true });

    const [{ points, slips = [] }] = learner.fixture.store.readProgress().attempts as [LabAttempt];
    expect(slips.map((slip) => [slip.kind, points + slip.points])).toEqual([[kind, corrected]]);
    expect(learner.session.progress.snapshot().losses).toHaveLength(corrected < 100 ? 1 : 0);
  });

  it.each([
    ['with a command that found nothing in the wrong namespace', ['k label cm prices tier=gold'], 40],
    ['with two of them', ['k label cm prices tier=gold', 'k annotate cm prices owner=ana -n default'], 100],
    [
      'with a second wrong value',
      ['k label cm prices tier=glod -n shop', 'k annotate cm prices owner=anna -n shop'],
      100,
    ],
  ])('%s', async (_, lines, corrected) => {
    const task =
      '1. In namespace `shop`, label the ConfigMap `prices` with `tier=gold`.\n2. Annotate it with `owner=ana`.\n';
    const solution = 'kubectl label cm prices tier=gold -n shop\nkubectl annotate cm prices owner=ana -n shop\n';
    const checks = ['labels.tier == "gold"', 'annotations.owner == "ana"'].map((that, i) => ({
      ...hasData('configmaps', `object.metadata.${that}`),
      ...{ id: `item-${i + 1}`, title: 'The item is done', name: 'prices', weight: i === 0 ? 40 : 60, items: [i + 1] },
    })) as readonly object[] as Lab['checks'];
    const learner = new Learner();
    await learner.answer({ lab: { ...offers, task, solution, checks }, lines, isTest: true });

    expect(learner.fixture.store.readProgress().attempts[0]?.slips?.map(({ points }) => points)).toEqual([corrected]);
  });
});

it('charges a dry run only for what its command would have gained', async () => {
  const learner = new Learner();
  await learner.answer({ lab: itemized, lines: [`${create} --dry-run=client`], isTest: true });
  expect(learner.saved).toEqual([expect.stringMatching(/^unapplied, 40: /)]);
});

const guarded: Lab = {
  ...stated,
  checks: [
    { ...stated.checks[0], weight: 20 },
    offers.checks[1],
    offers.checks[2],
    {
      ...{ id: 'denied', kind: 'authz', title: 'No access is granted', weight: 10, user: 'ana' },
      deny: [{ verbs: ['get'], resources: ['pods'], namespace: 'shop' }],
    },
    { ...offers.checks[0], weight: 20 },
  ] as readonly object[] as Lab['checks'],
  solution: `${createSize}\n${answer}\n`,
};

it.each([
  ['a deletion', [createSize, remove]],
  ['a permission', [createSize, `${bind}=view`]],
  ['both', [createSize, remove, `${bind}=view`]],
  ['a permission beside a wrong value', [createSize.replace('large', 'small'), `${bind}=view`]],
])('explains all lost points by slips if the score is limited by %s', async (_, lines) => {
  const learner = new Learner();
  await learner.answer({ lab: guarded, lines: [answer, ...lines], isTest: true });

  const [{ points, slips = [] }] = learner.fixture.store.readProgress().attempts as [LabAttempt];
  expect([points, slips.reduce((sum, slip) => sum + slip.points, 0)]).toEqual([60, 40]);
});

it('opens no loss for a careless deletion that limits the score', async () => {
  const learner = new Learner();
  await learner.answer({ ...work.changed, isTest: true });

  expect(learner.session.progress.snapshot().losses).toEqual([]);
});

it('charges a repair that a reboot would undo with the points that it lost', { tags: ['nightly'] }, async () => {
  const learner = new Learner();
  await learner.answer(work.reboot);

  const [{ points, slips = [] }] = learner.fixture.store.readProgress().attempts as [LabAttempt];
  expect(slips.map((slip) => [slip.kind, points + slip.points])).toEqual([['reboot', 100]]);
});

it.each([
  [[], true],
  [['cd /tmp', 'clear'], true],
  [['k get cm -n shop'], undefined],
])('records whether a test was only displayed: %j', async (lines, untouched) => {
  const learner = new Learner();
  await learner.begin({ lab: stated, lines, isTest: true });
  learner.session.stop();
  expect(learner.fixture.store.readProgress().attempts.map((test) => test.untouched)).toEqual([untouched]);
});

it.each([
  ['a slip', work.unverified.lab, ['unverified']],
  ['a gap in knowledge', unstated, []],
])('lists in a review the slips that the progress has for %s', async (_, lab, kinds) => {
  const learner = new Learner();
  const { reviews } = learner.session;
  await learner.answer({ lab, lines: [create], isTest: true });

  const { slips } = completeStagedResult(reviews.open(reviews.resolve()));
  const saved = learner.fixture.store.readProgress().attempts[0]?.slips ?? [];
  expect([slips, saved].map((list) => list.map(({ kind }) => kind))).toEqual([kinds, kinds]);
});

it.each([
  ['forgotten', [], ['omitted'], 'unfinished'],
  ['empty', ['touch answer.txt'], ['unwritten'], 'mistake'],
])('finds an answer file that is %s after a hidden fault was repaired', async (_, more, kinds, kind) => {
  const learner = new Learner();
  const { session } = learner;
  const task = 'In namespace `shop`:\n\n1. Restore what is missing.\n2. Write `done` to `answer.txt`.\n';
  const checks = offers.checks.map((check) => ({
    ...check,
    items: check.kind === 'file' ? [2] : check.kind === 'object' ? [1] : [],
  }));
  await learner.begin({ lab: { ...offers, task, checks, hidesFault: true }, lines: [create, ...more], isTest: true });

  expect(session.reviews.addDiagnosis(session.submit()).diagnosis?.kind).toBe(kind);
  expect(learner.fixture.store.readProgress().attempts[0]?.slips?.map((slip) => slip.kind)).toEqual(kinds);
});

it('blames no skill in a report for points that two exams lost to slips', async () => {
  const { fixture, session } = new Learner();
  const { exam, reviews } = session;
  for (const _ of [1, 2]) {
    const [task] = exam.start('mock-x').tasks;
    exam.open(1);
    await fixture.type(`ssh ${task?.hosts[0]}`, ...work.namespace.lines);
    fixture.wait(30);
    exam.finish();
    completeStagedResult(reviews.openPendingDiagnoses());
    fixture.wait(30);
  }
  expect(exam.report().faults.map(({ fault, before }) => [fault, before])).toEqual([['namespace', 1]]);
});

it('finds the slips of an exam after it has ended, and suggests those tasks first', async () => {
  const { fixture, session } = new Learner();
  const { exam, reviews } = session;
  const hosts = exam.start('mock-x').tasks.map((task) => task.hosts[0]);
  exam.open(1);
  exam.open(2);
  await fixture.type(`ssh ${hosts[1]}`, ...work.error.lines);
  exam.finish();
  completeStagedResult(reviews.openPendingDiagnoses());
  expect(reviews.openPendingDiagnoses().nextJob()).toBeUndefined();
  const { tasks, faults, next } = exam.report();
  expect(tasks.map(({ slips }) => slips?.map(({ kind }) => kind))).toEqual([undefined, ['error']]);
  expect(faults).toContainEqual(expect.objectContaining({ fault: 'error', tasks: [2] }));
  expect(next.slice(0, 2).map(({ id }) => id)).toEqual(['wl-offers-2', 'wl-offers']);
});

it.each([
  ['a field of a new object', { lines: [create, remove] }, ['omitted']],
  ['a wrong value', { lines: [`${create} --from-literal=size=small`, remove] }, ['value']],
  ['a failed attempt', { lines: [createSize, 'k remove cm prices -n shop'] }, ['omitted']],
  ['a failed attempt before the other items', { lines: ['k remove cm prices -n shop', createSize] }, ['omitted']],
  ['a failed command that is close to the answer', { lines: [createSize, `${remove} --hard`] }, []],
  ['a command without an effect', { lines: [createSize, 'k delete cm -n shop -l name=prices'] }, ['omitted']],
  ['reading the help', { lines: ['k delete -h | head', createSize] }, ['omitted']],
  ['kubectl explain', { lines: [createSize, 'k explain cm'] }, ['omitted']],
  ['the help for another item', { lines: ['k create cm --help', createSize, 'k get cm -n shop'] }, ['omitted']],
  ['a careful answer', { lines: [createSize, remove] }, []],
  ['two untouched items', { lines: [remove] }, []],
  ['a lab', { isTest: false }, []],
  ['a hidden fault', { lab: { ...itemized, hidesFault: true } }, []],
  ['a test with no time left', { lab: { ...itemized, minutes: 0.1 } }, []],
])('decides whether an item was left out: %s', async (_, changes, kinds) => {
  const learner = new Learner();
  await learner.answer({ ...work.omitted, ...changes });
  expect(learner.saved.map((line) => line.split(',')[0])).toEqual(kinds);
});

it('names no slip after a visit to the documentation', { tags: ['nightly'] }, async () => {
  const learner = new Learner();
  for (const each of [work.error, work.unapplied]) {
    await learner.begin(each);
    learner.session.reviews.recordDocsVisit();
    learner.grade();
  }

  expect(learner.saved).toEqual([]);
});

it('marks only the skills that have failed, also with an item that was left out', async () => {
  const learner = new Learner();
  const { progress } = learner.session;
  const readStates = () =>
    itemized.skills
      ?.map((id) => progress.readiness().skills.find((skill) => skill.id === id))
      .map((skill) => (skill?.hasLostPoints ? 'lost' : skill?.state));
  const listOmissionCauses = () =>
    progress
      .tomorrow()
      .items.map(({ cause }) => cause.kind)
      .filter((kind) => /^(omitted|failed)-/.test(kind));
  await learner.answer({ ...work.omitted, lines: [createSize, remove] });
  expect(await learner.answer(work.omitted)).toBe('Requirement left out.');
  expect(listOmissionCauses()).toEqual(['omitted-items', 'failed-lab']);
  expect(readStates()).toEqual(['proven', 'lost']);
  await learner.answer({ ...work.omitted, lines: [remove] });
  expect(readStates()).toEqual(['lost', 'practiced']);
  expect(parseProgressExport(progress.exported(), 'p.json').attempts.map(({ lostSkills }) => lostSkills)).toEqual([
    undefined,
    ['manifests'],
    ['configmaps'],
  ]);
});

it('finds an item that was left out in an exam, unless its task is flagged', async () => {
  const fixture = new AttemptFixture(reviewLabs.map(({ id }) => ({ ...itemized, id })));
  const { exam, reviews } = fixture.session;
  for (const { n, hosts } of exam.start('mock-x').tasks) {
    exam.open(n);
    await fixture.type(`ssh ${hosts[0]}`, createSize, 'exit');
  }
  exam.flag(2);
  exam.finish();
  completeStagedResult(reviews.openPendingDiagnoses());
  expect(exam.report().tasks.map(({ points, slips }) => [points, slips?.map(({ kind }) => kind)])).toEqual([
    [70, ['omitted']],
    [70, []],
  ]);
});

it('saves no slip for a value that the task does not state, even if the answer was not verified', async () => {
  const learner = new Learner();
  await learner.answer({ lab: unstated, lines: [`${create} --from-literal=size=small`], isTest: true });
  expect(learner.saved).toEqual([]);
});
