// Tests that the text of every tutorial fits and is translated, and what the proof of a tutorial reports.
import { describe, expect, it } from 'vitest';
import { readDrills, readTutorials } from '#app/content/labs.ts';
import { availableLanguages, loadLanguages, loadTranslations } from '#app/content/translations.ts';
import { type ShownStep, tutorialText } from '#app/ui/screens/tutorial/text.ts';
import { Translations } from '#practice/i18n/index.ts';
import { loadLab, type Tutorial } from '#practice/labs/index.ts';
import { listFailures, prove, renderRows } from '../../tasks/tutorial.ts';

/** The rows that the task pane keeps in a window of 80x24 when the terminal is full. */
const paneRows = 11;

const tutorials = readTutorials();

/** The rows of text that leave room for each picture at 80x24. */
const rowsAbovePicture = { architecture: 4, components: 8, connection: 9, logs: 9, scores: 9 };

function isTooLong(shown: ShownStep, translations: Translations): boolean {
  const rows = renderRows(shown, translations);
  const live = shown.done && shown.step.live;
  return rows.length > paneRows || (live !== undefined && rows.filter(Boolean).length > rowsAbovePicture[live]);
}

describe.each(tutorials.map((tutorial) => [tutorial.id, tutorial] as const))('%s', (_, tutorial) => {
  it('leads to drills that exist', () => {
    expect(readDrills().map((drill) => drill.id)).toEqual(expect.arrayContaining([...tutorial.drills]));
  });

  it.each(availableLanguages())('fits above a terminal at 80x24 (%s)', (language) => {
    const words = loadTranslations(language);
    const tooLong = tutorial.steps.flatMap((step) => {
      const remoteHost = step.host === 'any' ? undefined : step.host;
      const shown: ShownStep = { tutorial, step, status: { kind: 'untouched' }, remoteHost };
      const states = [
        ['text', shown],
        ['explanation', { ...shown, done: 'here' }],
        ...(step.prediction?.choices ?? []).flatMap((_, answer) => [
          [`choice ${answer + 1}`, { ...shown, answer }] as const,
          [`verdict ${answer + 1}`, { ...shown, answer, done: 'here' }] as const,
        ]),
      ] as const;
      return states.filter(([, state]) => isTooLong(state, words)).map(([name]) => `${step.id}: ${name}`);
    });
    expect(tooLong).toEqual([]);
  });
});

it('reports steps that complete too early or never, and objects that the cleanup leaves', () => {
  const step = (id: string, fields: string) => `{id: ${id}, title: T, text: T, explanation: T, ${fields}},`;
  const exists = (resource: string, name: string) =>
    `checks: [{kind: object, resource: ${resource}, namespace: default, name: ${name}, conditions: [{that: 'true', expect: it}]}]`;
  const choices = 'choices: [{text: A, output: ^a$}, {text: B, feedback: F}]';
  const source = [
    '{kind: tutorial, id: broken, order: 1, title: T, summary: T, minutes: 1, skills: [pods], drills: [d], lab: l, test: [t],',
    'expectations: {it: it}, steps: [',
    step('done', exists('services', 'kubernetes')),
    step('early', `${exists('configmaps', 'a')}, solution: "kubectl create cm a\\nkubectl get cm"`),
    step('never', 'output: [Running], solution: echo Pending, wrong: {same: echo Running}'),
    step('guess', `output: [b], solution: echo b, live: connection, prediction: {question: Q, ${choices}}`),
    ']}',
  ];
  expect(listFailures(prove(loadLab('tutorials/broken', { 'lab.yaml': source.join('\n') })))).toEqual([
    ['step 1, untouched'],
    ['step 2, solution', 'The step is complete or blocked before "kubectl get cm".'],
    ['step 3, solution', 'Expected: the output of the step', '$ echo Pending', 'Pending'],
    ['step 3, wrong/same'],
    [
      'step 4, solution',
      'The output does not confirm the prediction "A":',
      'b',
      'The step makes no request for its picture.',
    ],
    ['finish, cleanup', 'configmap/a was not deleted.'],
  ]);
});

it('shows a tutorial without a translation in English', () => {
  const words = new Translations('ko', { 'tutorialText.first.title': '쿠버네티스의 작동 방식' });
  expect(tutorials.slice(0, 2).map((tutorial) => tutorialText(words, tutorial, 'title'))).toEqual([
    '쿠버네티스의 작동 방식',
    'Inspect a cluster',
  ]);
});

const listPredictionFields = ({ prediction }: Tutorial['steps'][number]): string[] =>
  (prediction?.choices ?? []).flatMap(({ feedback }, i) => [
    ...(i === 0 ? ['prediction.question'] : []),
    ...['text', ...(feedback ? ['feedback'] : [])].map((field) => `prediction.choices.${i}.${field}`),
  ]);

it('translates either all of a tutorial or none of it', () => {
  for (const [, messages] of loadLanguages()) {
    const translated = Object.keys(messages).filter((key) => key.startsWith('tutorialText.'));
    const expected = tutorials
      .filter(({ id }) => translated.includes(`tutorialText.${id}.title`))
      .flatMap(({ id, steps, expectations = {} }) =>
        [
          'title',
          'summary',
          ...Object.keys(expectations).map((name) => `expectations.${name}`),
          ...steps.flatMap((step) =>
            ['title', 'text', 'explanation', ...(step.hints ? ['hints'] : []), ...listPredictionFields(step)].map(
              (field) => `steps.${step.id}.${field}`,
            ),
          ),
        ].map((path) => `tutorialText.${id}.${path}`),
      );
    expect(translated.sort()).toEqual(expected.sort());
  }
});
