// cka-lab plan: shows today's list, and saves the exam date and the daily time if they are given.
import { Option } from 'commander';
import { experienceLevels, type StudyGoal } from '#practice/progress/index.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import { writeOut } from '../../system/stdio.ts';
import { detectOutputStyle } from '../text/outputStyle.ts';
import { formatPlan, planJson } from '../text/planText.ts';
import { openDiagnosedSession } from './diagnosedSession.ts';
import { parseNumber } from './parseNumber.ts';
import type { AddCommand } from './types.ts';

interface PlanFlags extends Omit<StudyGoal, 'examDate'> {
  json?: boolean;
}

function showPlan(examDate: string | undefined, { json, ...flags }: PlanFlags): void {
  const { progress } = openDiagnosedSession();
  const goal = { ...flags, ...(examDate === undefined ? {} : { examDate }) };
  const isChanged = Object.keys(goal).length > 0;
  if (isChanged) progress.setGoal(goal);
  const listGains = () => progress.snapshot().todaysGains;
  writeOut(json ? planJson(progress.plan()) : formatPlan(progress.plan(), detectOutputStyle(), listGains));
  if (isChanged && !json) writeOut(formatUserMessage('Your settings are saved. Run `cka-lab plan` every day.\n'));
}

export const plan: AddCommand = (program) => {
  program
    .command('plan')
    .description('show what to practice today, working toward your exam date')
    .argument('[date]', 'save your exam date as YYYY-MM-DD, or remove it with none')
    .option('--minutes <number>', 'save your practice time per day (initially 45)', parseNumber)
    .addOption(new Option('--experience <level>', 'save your starting point').choices(experienceLevels))
    .option('--json', 'print the plan as JSON')
    .action(showPlan);
};
