// Opens the scenarios and courses that the user names.
import { basename, join } from 'node:path';
import { printable } from '#lib/formats/printable.ts';
import { type Lab, pinRelease } from '#practice/labs/index.ts';
import { type Course, type CourseEntry, readCourse } from '#practice/labs/scenarios/course.ts';
import { type ScenarioDirectory, ScenarioError } from '#practice/labs/scenarios/directory.ts';
import { isScenario, loadLabFile, loadScenario } from '#practice/labs/scenarios/index.ts';
import { SessionError } from '#practice/session/index.ts';
import { getChosenRelease } from './release.ts';
import { openScenarioDirectory, readLabFile } from './scenarioDirectory.ts';

export function withScenarioErrors<Result>(path: string, action: () => Result, verb = 'play'): Result {
  try {
    return action();
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const name = `${basename(path)}: `;
    const reason = error.message.startsWith(name) ? error.message.slice(name.length) : error.message;
    throw new SessionError(`Cannot ${verb} ${printable(path)}: ${reason}.`);
  }
}

const loadOnChosenRelease = (directory: ScenarioDirectory, course?: string): Lab =>
  pinRelease(loadScenario(directory, course), getChosenRelease());

export const readScenarioOrCourse = (path: string, verb?: string): { lab: Lab } | { course: Course } =>
  withScenarioErrors(
    path,
    () => {
      const file = readLabFile(path);
      if (file) return { lab: pinRelease(loadLabFile(file), getChosenRelease()) };
      const directory = openScenarioDirectory(path);
      return isScenario(directory) ? { lab: loadOnChosenRelease(directory) } : { course: readCourse(directory) };
    },
    verb,
  );

export const directoryOfEntry = ({ directory }: Course, { path }: CourseEntry): string => join(directory, path);

export const readCourseScenario = (course: Course, { path, error }: CourseEntry): Lab =>
  withScenarioErrors(path, () => {
    if (error !== undefined) throw new ScenarioError(error);
    return loadOnChosenRelease(openScenarioDirectory(course.directory).open(path), course.directory);
  });

/** Returns the first scenario that the user has not completed and that can be opened, or else the first one. */
export const findNextEntry = (course: Course, completed: readonly string[]): CourseEntry =>
  course.entries.find((entry) => entry.error === undefined && !completed.includes(directoryOfEntry(course, entry))) ??
  (course.entries[0] as CourseEntry);
