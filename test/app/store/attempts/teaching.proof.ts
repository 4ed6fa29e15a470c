// Tests that one fact tells a slip from a gap in knowledge: whether the task states the right value, name or place.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import type { Lab } from '#practice/labs/index.ts';
import { formatWholeHint } from '../../../practice/session/hints/format.ts';
import { AttemptFixture } from './fixture.ts';
import { reviewLabs } from './reviewLab.ts';

const createClass = (name: string, mode: string): string =>
  `echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: ${name}}, provisioner: a.io/b, volumeBindingMode: ${mode}}' | kubectl apply -f -`;

const solution = createClass('archive', 'WaitForFirstConsumer');

const check = {
  id: 'class',
  kind: 'object',
  title: 'The class has the binding mode',
  why: 'The binding mode decides when a volume is provisioned.',
  weight: 100,
  resource: 'storageclasses.storage.k8s.io',
  name: 'archive',
  conditions: [{ that: 'object.volumeBindingMode == "WaitForFirstConsumer"', expect: 'the required mode' }],
};

const lab: Lab = {
  ...(reviewLabs[0] as Lab),
  pages: ['storage-classes'],
  solution,
  checks: [check],
  hints: ['Use `WaitForFirstConsumer`.', '`kubectl explain storageclass` lists the fields.'],
};

/** The ways to an open lab in which the line has run. */
const routes = {
  async lab(fixture: AttemptFixture, line: string) {
    fixture.session.start(lab.id);
    await fixture.type(line);
  },
  async repair(fixture: AttemptFixture, line: string) {
    const { exam, reviews } = fixture.session;
    exam.start('mock-x');
    await fixture.type(`ssh ${exam.open(1).hosts[0]}`, line);
    reviews.repairs.open(reviews.repairs.findFirst(exam.finish().startedAt)!);
  },
  async 'retry of a retry'(fixture: AttemptFixture, line: string) {
    await routes.lab(fixture, line);
    await fixture.type('kubectl delete sc archive');
    fixture.session.reviews.retry(1, 2);
    await fixture.type('kubectl delete sc archive');
    fixture.session.reviews.retry(2, 1);
  },
};

const createFixture = (task: string) => new AttemptFixture([{ ...lab, task }, ...reviewLabs.slice(1)]);

/** Checks the work, and returns its slips and the hints that follow. */
async function lose(task: string, line: string, route = routes.lab): Promise<{ slips: string[]; hints: string[] }> {
  const fixture = createFixture(task);
  const { session, store } = fixture;
  await route(fixture, line);
  session.reviews.addDiagnosis(session.check());

  const words = loadTranslations('en');
  const first = session.hint(words);
  const hints = [first, ...Array.from({ length: first.of - 1 }, () => session.hint(words))];
  const { slips = [] } = store.readProgress().opened ?? {};
  return {
    slips: slips.map(({ kind }) => kind),
    hints: hints.map((hint) => (hint.repair ? 'the repair' : formatWholeHint(hint))),
  };
}

const describing = 'Create the class `archive`, which waits for a Pod.';
const stating = 'Create the class `archive` with `WaitForFirstConsumer`.';
const immediate = createClass('archive', 'Immediate');

it.each(Object.entries(routes))('teaches a value that the task only describes, in a %s', async (name, route) => {
  const differs =
    'StorageClass archive has `volumeBindingMode: Immediate`, which fails the check "The class has the binding mode". You set it at 0:00, with `kubectl apply`.';

  expect(await lose(describing, immediate, route)).toEqual({
    slips: [],
    hints: [
      [
        // The exam's result has shown this, so the first hint must not say less.
        ...(name === 'repair' ? [differs] : []),
        'The binding mode decides when a volume is provisioned.',
        '[Docs > StorageClasses: volumeBindingMode]',
      ].join('\n\n'),
      'Use `WaitForFirstConsumer`.',
      'the repair',
    ],
  });
});

it('only corrects a value that the task states', async () => {
  expect(await lose(stating, immediate)).toEqual({ slips: ['value'], hints: ['the repair'] });
});

it('does not count the slip of an exam again in its repair', { tags: ['nightly'] }, async () => {
  expect(await lose(stating, immediate, routes.repair)).toEqual({ slips: [], hints: ['the repair'] });
});

it('numbers only the commands of the repair itself', async () => {
  const fixture = createFixture(stating);
  const { session } = fixture;
  const diagnose = () => session.reviews.openWork().diagnose(session.check().results).diagnosis;
  await routes.repair(fixture, immediate);
  expect(diagnose()).toMatchObject({ kind: 'mistake', command: undefined });

  await fixture.type('kubectl delete sc archive', immediate);
  expect(diagnose()).toMatchObject({ kind: 'mistake', command: 2, slip: { command: 2 } });
});

it.each([
  ['Create the class `archive`.', ['name']],
  ['Create the class that the PVC names.', []],
])('counts a similar name as a slip only if the task has the right one: %s', async (task, expected) => {
  const { slips } = await lose(task, createClass('archiv', 'WaitForFirstConsumer'));
  expect(slips).toEqual(expected);
});
