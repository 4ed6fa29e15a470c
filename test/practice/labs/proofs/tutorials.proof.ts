// Proves every tutorial as `cka-lab lab test` does, and tests that its text fits and is translated.
import { describe, expect, it } from 'vitest';
import { Translations } from '#practice/i18n/index.ts';
import { type Lab, loadLab, type Tutorial } from '#practice/labs/index.ts';
import { readDrills, readTutorials } from '#app/content/labs.ts';
import { availableLanguages, loadLanguages, loadTranslations } from '#app/content/translations.ts';
import { proveLab } from '#app/proofs/lab.ts';
import { renderStep, type ShownStep, tutorialText } from '#app/ui/screens/tutorial/text.ts';
import { joinTask } from '#app/ui/screens/work/fit.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import { sampleByName } from '../../../sampling.ts';
import { initialClusterState } from '../learner.ts';

/** The rows that the task pane keeps in a window of 80x24 when the terminal is full. */
const paneRows = 11;

/** The `order` of the last tutorial whose proof runs in the quick tier. */
const lastQuickTutorial = 1;

const tutorials = readTutorials();
const english = loadTranslations('en');

/** The rows that the task pane and the output share at 80x24, without the next prompt. */
const sharedRows = 18;

/** A short Live picture with its title, less the blank row of the text that it replaces. */
const pictureRows = 4;

const prove = (lab: Lab) => [...proveLab(lab, initialClusterState)];
type ProofResults = ReturnType<typeof prove>;

const renderRows = (shown: ShownStep, translations: Translations): string[] =>
  joinTask(renderStep(shown, { width: 78, theme: createTheme(1), translations }));

/** The rows of text that leave room for each picture at 80x24. */
const rowsAbovePicture = { components: 8, connection: 9, logs: 9, scores: 9 };

function isTooLong(shown: ShownStep, translations: Translations): boolean {
  const rows = renderRows(shown, translations);
  const live = shown.done && shown.step.live;
  return rows.length > paneRows || (live !== undefined && rows.filter(Boolean).length > rowsAbovePicture[live]);
}

/** Returns the code in an explanation that is only in output above the window, unless it says to scroll up. */
function listScrolledOff(tutorial: Tutorial, results: ProofResults): string[] {
  return tutorial.steps.flatMap((step, i) => {
    if (/scroll up/i.test(step.explanation)) return [];
    const { transcript = [] } = results.find(({ name }) => name === `step ${i + 1}, solution`) ?? {};
    const rows = transcript
      .map((line) => (line.startsWith('$ ') ? ' '.repeat(`candidate@base:~${line}`.length) : line))
      .flatMap((line) => line.match(/.{1,80}/g) ?? ['']);
    const height =
      sharedRows -
      (step.live ? pictureRows : 0) -
      renderRows({ tutorial, step, status: { kind: 'done' }, done: 'here' }, english).length;
    const [above, visible] = [rows.slice(0, -height).join(''), rows.slice(-height).join('')];
    return [...step.explanation.matchAll(/`([^`]+)`/g)].flatMap(([, code = '']) =>
      above.includes(code) && !visible.includes(code) ? `${step.id}: ${code}` : [],
    );
  });
}

function listFailures(results: ProofResults): string[][] {
  if (process.env.SHOW_OUTPUT)
    for (const line of results.flatMap(({ transcript = [] }) => transcript)) console.log(line);
  return results.filter(({ passed }) => !passed).map(({ name, details }) => [name, ...details]);
}

const laterTierOf = sampleByName(
  tutorials.map(({ id }) => id),
  ['deployments', 'autoscaling', 'install'],
);

describe.each(tutorials.map((tutorial) => [tutorial.id, tutorial] as const))('%s', (_, tutorial) => {
  const laterTier = laterTierOf(tutorial.id);
  const tier = tutorial.order <= lastQuickTutorial ? {} : laterTier;
  it('can be completed step by step, and explains only output that is still visible', tier, () => {
    const results = prove(tutorial);
    expect([listFailures(results), listScrolledOff(tutorial, results)]).toEqual([[], []]);
  });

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
    '{kind: tutorial, id: broken, order: 1, title: T, summary: T, minutes: 1, skills: [pods], drills: [d], lab: l,',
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
