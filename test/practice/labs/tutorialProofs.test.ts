// Plays every tutorial at the terminal: each step is incomplete before its commands and complete after them.
import { describe, expect, it } from 'vitest';
import type { Cluster } from '#cluster/index.ts';
import { Translations } from '#practice/i18n/index.ts';
import type { Tutorial, TutorialStep } from '#practice/labs/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { TutorialRunner } from '#practice/session/tutorial.ts';
import { copyClusterState, createLabWorld } from '#practice/session/world.ts';
import { readDrills, readLabs, readTutorials } from '#app/content/labs.ts';
import { createTerminal } from '#app/proofs/script.ts';
import { availableLanguages, loadLanguages, loadTranslations } from '#app/content/translations.ts';
import { renderStep, type StepActivity, tutorialText } from '#app/ui/screens/tutorial/text.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import { bornOnce } from './learner.ts';
import { runLineForOutput } from '../../terminalScreen.ts';
import { getChosenRelease } from '#app/content/release.ts';

/** Milliseconds for the user to read the step or the output, and for the cluster to act on a command. */
const readingTimeMs = 10_000;

/** The rows that the task pane keeps in a window of 80x24 when the terminal is full. */
const paneRows = 8;

const tutorials = readTutorials();

function createPlayer(state = bornOnce('standard', getChosenRelease())) {
  const store = createMemorySessionStore([], () => state, Date.now, { tutorials });
  const cluster: Cluster = store.withCluster((opened) => opened);
  const runner = new TutorialRunner(store);
  const terminal = createTerminal(cluster);
  const pass = (milliseconds: number): void => {
    cluster.advance(cluster.now + milliseconds);
    runner.recheck(cluster);
  };
  const type = async (line: string): Promise<string> => {
    const output = await runLineForOutput(line, terminal, cluster);
    if (process.env.SHOW_OUTPUT) process.stdout.write(`$ ${line}\n${output}`);
    runner.recordOutput(output);
    pass(readingTimeMs);
    return output;
  };
  return { store, cluster, runner, pass, type };
}

type Player = ReturnType<typeof createPlayer>;

async function proveStep({ runner, pass, type }: Player, step: TutorialStep, lines = step.type): Promise<void> {
  pass(readingTimeMs);
  expect(runner.view().done, `${step.id} is done before it is started`).toBeUndefined();
  let screen = '';
  for (const line of lines) {
    const { done, remove } = runner.view();
    expect([done, remove], `${step.id} is done or blocked before "${line}"`).toEqual([undefined, undefined]);
    screen += await type(line);
  }
  const { skip } = runner.view();
  if (skip) pass(skip * 1000);
  const { done, lacks } = runner.view();
  expect(done, `${step.id} lacks ${lacks ?? 'output'}: ${screen}`).toBe('here');
}

/** Returns a player with a copy of the cluster, at the same step. */
function copyPlayer({ store, cluster }: Player): Player {
  const copy = createPlayer(copyClusterState(cluster.state));
  copy.store.changeProgress((draft) => Object.assign(draft, store.readProgress()));
  copy.runner.enter();
  return copy;
}

async function proveTutorial(player: Player, { id, steps, cleanup }: Tutorial): Promise<void> {
  const { runner } = player;
  runner.enter(id);
  for (const step of steps) {
    if (step !== steps[0]) runner.move(1);
    for (const answer of step.also ?? []) await proveStep(copyPlayer(player), step, answer);
    await proveStep(player, step);
  }
  expect(runner.repairs()).toEqual([]);
  expect(runner.finish()).toBe(cleanup.length > 0);
  player.pass(60_000);
  const left = createLabWorld(player.cluster).kubectl(
    ['get', 'all,pvc,cm,secret,sa,role,rolebinding', '-o', 'name'],
    {},
  );
  expect(left.stdout).toBe('service/kubernetes\nconfigmap/kube-root-ca.crt\nserviceaccount/default\n');
}

describe.each(tutorials.map((tutorial) => [tutorial.id, tutorial] as const))('%s', (id, tutorial) => {
  it('can be completed step by step', () => proveTutorial(createPlayer(), tutorial));

  it('leads to drills and a lab that exist', () => {
    expect(readDrills().map((drill) => drill.id)).toEqual(expect.arrayContaining([...tutorial.drills]));
    expect(readLabs().map((lab) => lab.id)).toContain(tutorial.lab);
  });

  it.each(availableLanguages())('fits above a terminal at 80x24 (%s)', (language) => {
    const words = loadTranslations(language);
    const tooLong = tutorial.steps.flatMap((step, index) => {
      const view = { tutorial, step, n: index + 1, of: tutorial.steps.length };
      const activity: StepActivity = { commands: 0, remoteHost: step.host === 'any' ? undefined : step.host };
      // The first tutorial has long commands, and relies on the pane growing.
      const limit = id === 'first' ? paneRows + 2 : paneRows;
      const states = [
        ['instructions', view, activity, limit],
        ['hint', view, { ...activity, help: 'hint' }, limit],
        ['explanation', { ...view, done: 'here' }, activity, paneRows],
      ] as const;
      return states
        .filter(([, shown, state, rows]) => renderStep(words, shown, state, 78, createTheme(1)).length > rows)
        .map(([name]) => `${step.id}: ${name}`);
    });
    expect(tooLong).toEqual([]);
  });
});

it('ends each topic with a step that hides its commands and has several answers', () => {
  for (const { id, steps } of tutorials.slice(1)) {
    expect(steps.at(-1), id).toMatchObject({ hint: expect.any(String), also: expect.any(Array) });
    expect(steps.length, id).toSatisfy((count: number) => count >= 8 && count <= 12);
  }
});

it('shows a tutorial without a translation in English', () => {
  const words = new Translations('ko', { 'tutorialText.first.title': '쿠버네티스의 작동 방식' });
  expect(tutorials.slice(0, 2).map((tutorial) => tutorialText(words, tutorial, 'title'))).toEqual([
    '쿠버네티스의 작동 방식',
    'Inspect a cluster',
  ]);
});

it('translates either all of a tutorial or none of it', () => {
  for (const [, messages] of loadLanguages()) {
    const translated = Object.keys(messages).filter((key) => key.startsWith('tutorialText.'));
    const expected = tutorials
      .filter(({ id }) => translated.includes(`tutorialText.${id}.title`))
      .flatMap(({ id, steps, expectations }) =>
        [
          'title',
          'summary',
          ...Object.keys(expectations).map((name) => `expectations.${name}`),
          ...steps.flatMap((step) =>
            ['title', 'instructions', 'explanation', ...(step.hint ? ['hint'] : [])].map(
              (field) => `steps.${step.id}.${field}`,
            ),
          ),
        ].map((path) => `tutorialText.${id}.${path}`),
      );
    expect(translated.sort()).toEqual(expected.sort());
  }
});
