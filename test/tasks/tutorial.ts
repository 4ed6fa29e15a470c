// Proves a tutorial as `cka-lab lab test` does, and that it explains only output that is still visible.
import { expect } from 'vitest';
import { readTutorials } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { proveLab } from '#app/proofs/lab.ts';
import { renderStep, type ShownStep } from '#app/ui/screens/tutorial/text.ts';
import { joinTask } from '#app/ui/screens/work/fit.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import type { Translations } from '#practice/i18n/index.ts';
import type { Lab, Tutorial } from '#practice/labs/index.ts';
import { initialClusterState } from '../practice/labs/learner.ts';
import type { Task } from './catalog.ts';

const english = loadTranslations('en');

/** The rows that the task pane and the output share at 80x24, without the next prompt. */
const sharedRows = 18;

/** A short Live picture with its title, less the blank row of the text that it replaces. */
const pictureRows = 4;

export const prove = (lab: Lab) => [...proveLab(lab, initialClusterState)];
type ProofResults = ReturnType<typeof prove>;

export const renderRows = (shown: ShownStep, translations: Translations): string[] =>
  joinTask(renderStep(shown, { width: 78, theme: createTheme(1), translations }));

/** Returns the code in an explanation that is only in output above the window, unless it says to scroll up. */
function listScrolledOff(tutorial: Tutorial, results: ProofResults): string[] {
  return tutorial.steps.flatMap((step, i) => {
    if (step.scrollUp) return [];
    const { transcript = [] } = results.find(({ name }) => name === `step ${i + 1}, solution`) ?? {};
    const rows = transcript
      .map((line) => (line.startsWith('$ ') ? ' '.repeat(`candidate@base:~${line}`.length) : line))
      .flatMap((line) => line.match(/.{1,80}/g) ?? ['']);
    const height =
      sharedRows -
      (step.live ? pictureRows : 0) -
      renderRows({ tutorial, step, status: { kind: 'done' }, done: 'here' }, english).length;
    const above = rows.slice(0, -height).join('');
    const visible = rows.slice(-height).join('');
    return [...step.explanation.matchAll(/`([^`]+)`/g)].flatMap(([, code = '']) =>
      above.includes(code) && !visible.includes(code) ? `${step.id}: ${code}` : [],
    );
  });
}

export function listFailures(results: ProofResults): string[][] {
  if (process.env.SHOW_OUTPUT)
    for (const line of results.flatMap(({ transcript = [] }) => transcript)) console.log(line);
  return results.filter(({ passed }) => !passed).map(({ name, details }) => [name, ...details]);
}

export function proveTutorial({ id }: Task): void {
  const tutorial = readTutorials().find((each) => each.id === id)!;
  const results = prove(tutorial);
  const solutions = tutorial.steps.map((_, i) => `step ${i + 1}, solution`);
  expect(results.map(({ name }) => name)).toEqual(expect.arrayContaining(solutions));
  expect([listFailures(results), listScrolledOff(tutorial, results)]).toEqual([[], []]);
}
