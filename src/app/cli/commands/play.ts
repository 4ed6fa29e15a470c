// cka-lab play PATH: opens a Killercoda scenario, a course of them, or a lab, which an ID can also name.

import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { listTaskFamilies } from '#practice/families/families.ts';
import { formatIncidentId, type Lab } from '#practice/labs/index.ts';
import type { Course, CourseEntry } from '#practice/labs/scenarios/course.ts';
import { printable, type Session, SessionError } from '#practice/session/index.ts';
import { directoryOfEntry, findNextEntry, readCourseScenario, readScenarioOrCourse } from '../../content/scenarios.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import { writeOut } from '../../system/stdio.ts';
import { toJson } from '../text/json.ts';
import { detectOutputStyle } from '../text/outputStyle.ts';
import { formatCourse } from '../text/stepText.ts';
import { openAppAt } from './open.ts';
import { drawIncident, startWithoutApp } from './start.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

interface PlayOptions {
  app: boolean;
  list?: boolean;
  json?: boolean;
}

function findEntry({ entries }: Course, name: string): CourseEntry {
  const found = entries.find(({ path }) => path === name.replace(/\/$/, '')) ?? entries[Number(name) - 1];
  if (found) return found;
  throw new SessionError(`The course has no scenario "${printable(name)}". Use --list to list its scenarios.`);
}

function printCourse(course: Course, completed: readonly string[], json = false): void {
  const scenarios = course.entries.map((entry) => ({
    ...entry,
    path: printable(entry.path),
    error: entry.error ?? null,
    completed: completed.includes(directoryOfEntry(course, entry)),
  }));
  writeOut(json ? toJson({ title: course.title, scenarios }) : formatCourse(course, completed, detectOutputStyle()));
}

/** Returns undefined for a path, which takes precedence over an ID. */
function findBuiltInTask(session: Session, name: string): Lab | undefined {
  if (existsSync(name) || /[/\\.]/.test(name)) return undefined;
  if (name === 'incident') return session.requireLab(formatIncidentId(drawIncident({})));
  if (listTaskFamilies().some(({ id }) => id === name)) return session.requireLab(session.generated.pick(name, 2));
  return session.requireLab(name);
}

async function run(path: string, name: string | undefined, options: PlayOptions, command: Command): Promise<void> {
  const session = openSession();
  const builtIn = findBuiltInTask(session, path);
  const found = builtIn ? { lab: builtIn } : readScenarioOrCourse(path);

  if ('lab' in found && (name !== undefined || options.list))
    throw new SessionError(`${printable(path)} is a single scenario, not a course.`);
  if ('course' in found && options.list) return printCourse(found.course, session.completedScenarios(), options.json);
  session.refuseInExam();
  const entry = 'course' in found && name !== undefined ? findEntry(found.course, name) : undefined;
  if (options.app && !options.json)
    return openAppAt(
      'play',
      command,
      'course' in found && entry ? { lab: readCourseScenario(found.course, entry) } : found,
    );
  if ('lab' in found) return startWithoutApp(session, found.lab, options.json);
  const chosen = entry ?? findNextEntry(found.course, session.completedScenarios());
  if (!entry && !options.json) {
    printCourse(found.course, session.completedScenarios());
    const number = found.course.entries.indexOf(chosen) + 1;
    writeOut(formatUserMessage(`Starting scenario ${number}. To choose another, add its number to the command.\n\n`));
  }
  startWithoutApp(session, readCourseScenario(found.course, chosen), options.json);
}

export const play: AddCommand = (program) => {
  program
    .command('play')
    .description('play a lab in the app, or a Killercoda scenario or course')
    .argument(
      '<path>',
      'ID or YAML file of a lab, or directory of a scenario (index.json), a course, or a lab (lab.yaml)',
    )
    .argument('[scenario]', 'number or path of a scenario in the course')
    .option('--no-app', 'run the setup, print the first step, and exit')
    .option('--list', 'list the scenarios of a course without starting one')
    .option('--json', 'print the first step or the list as JSON (implies --no-app)')
    .option('--lang <language>', 'display language: en or ko')
    .addOption(createYesOption())
    .action(run);
};
