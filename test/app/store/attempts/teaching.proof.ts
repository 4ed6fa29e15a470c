// Tests that one fact tells a slip from a gap in knowledge: whether the task states the right value, name or place.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import type { Lab } from '#practice/labs/index.ts';
import { formatHint } from '#practice/session/hints/text.ts';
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

/** Checks the work, and returns its slips and the hints that follow. */
async function lose(task: string, line: string): Promise<{ slips: string[]; hints: string[] }> {
  const fixture = new AttemptFixture([{ ...lab, task }]);
  const { session, store } = fixture;
  session.start(lab.id);
  await fixture.type(line);
  session.reviews.addDiagnosis(session.check());

  const words = loadTranslations('en');
  const first = session.hint(words);
  const hints = [first, ...Array.from({ length: first.of - 1 }, () => session.hint(words))];
  const { slips = [] } = store.readProgress().opened ?? {};
  return {
    slips: slips.map(({ kind }) => kind),
    hints: hints.map((hint) => (hint.repair ? 'the repair' : formatHint(hint, words))),
  };
}

it('teaches a value that the task only describes', async () => {
  expect(await lose('Create the class `archive`, which waits for a Pod.', createClass('archive', 'Immediate'))).toEqual(
    {
      slips: [],
      hints: [
        [
          'The binding mode decides when a volume is provisioned.',
          '`kubectl explain storageclass` lists the fields.',
          'In Docs, read about `volumeBindingMode` in "StorageClasses".',
        ].join('\n\n'),
        [
          'StorageClass archive has `volumeBindingMode: Immediate`, which fails the check "The class has the binding mode". You set it at 0:00, with `kubectl apply`.',
          'Use `WaitForFirstConsumer`.',
        ].join('\n\n'),
        'the repair',
      ],
    },
  );
});

it('only corrects a value that the task states', async () => {
  expect(
    await lose('Create the class `archive` with `WaitForFirstConsumer`.', createClass('archive', 'Immediate')),
  ).toEqual({
    slips: ['value'],
    hints: ['the repair'],
  });
});

it.each([
  ['Create the class `archive`.', ['name']],
  ['Create the class that the PVC names.', []],
])('counts a similar name as a slip only if the task has the right one: %s', async (task, expected) => {
  const { slips } = await lose(task, createClass('archiv', 'WaitForFirstConsumer'));
  expect(slips).toEqual(expected);
});
