// cka-lab tutorial: opens a tutorial in the app, or lists the tutorials.
import type { Command } from 'commander';
import type { TutorialSummary } from '#practice/session/index.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { writeOut } from '../../system/stdio.ts';
import { toJson } from '../text/json.ts';
import { detectOutputStyle } from '../text/outputStyle.ts';
import { formatTable } from '../text/table.ts';
import { openAppAt } from './open.ts';
import type { AddCommand } from './types.ts';

function formatTutorialList(tutorials: readonly TutorialSummary[]): string {
  const { theme } = detectOutputStyle();
  const rows = tutorials.map(({ tutorial, state, step, isSkipped }) => {
    const { id, title, minutes, steps } = tutorial;
    const status = {
      new: '',
      started: theme.warning(`step ${step} of ${steps.length}`),
      finished: isSkipped ? 'skipped' : theme.success('finished'),
    };
    return [`${theme.strong(id)} `, `${title} `, String(minutes), status[state]];
  });
  return formatTable(rows, { head: ['TUTORIAL ', 'TITLE ', 'MIN ', 'STATUS'].map(theme.quiet) });
}

const tutorialFields = ({ tutorial, state, step, finishedAt, isSkipped }: TutorialSummary, lab = tutorial.lab) => {
  const { id, title, summary, minutes, skills, drills, steps } = tutorial;
  const progress = { state, step: step ?? null, finishedAt: finishedAt ?? null, skipped: isSkipped ?? false };
  return { id, title, summary, minutes, skills, drills, lab, steps: steps.length, ...progress };
};

export const tutorial: AddCommand = (program) => {
  program
    .command('tutorial')
    .description('start, continue, or list the tutorials')
    .argument('[id]', 'its ID, number or title (default: the one in progress, or else the next one)')
    .option('--lang <language>', 'display language: en or ko')
    .action(async (id: string | undefined, _, command: Command) => {
      // An unknown ID is reported before the app takes over the terminal.
      await openAppAt('tutorial', command, id === undefined ? id : openSession().tutorial.find(id).id);
    })
    .command('list')
    .description('list the tutorials and your progress')
    .option('--json', 'print the tutorials as JSON')
    .action(({ json }: { json?: boolean }) => {
      const runner = openSession().tutorial;
      const tutorials = runner.list();
      const fieldsOf = (one: TutorialSummary) => tutorialFields(one, runner.followUp(one.tutorial)?.id);
      writeOut(json ? toJson(tutorials.map(fieldsOf)) : formatTutorialList(tutorials));
    });
};
