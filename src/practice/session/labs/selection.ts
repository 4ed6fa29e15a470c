// Looks up a lab by ID and picks the values that vary in its next attempt.

import { printable } from '#lib/formats/printable.ts';
import { deepEqual } from '#lib/json.ts';
import { listTaskFamilies } from '../../families/families.ts';
import { drawValues, type Lab, type PlaceholderValues, playedLabPrefix } from '../../labs/index.ts';
import { countVariants } from '../../labs/values.ts';
import {
  findReservingExam,
  isPlausibleTime,
  type LabAttempt,
  type LabRecord,
  type Opened,
  type UserProgress,
} from '../../progress/index.ts';
import { labForTask } from '../exams/hosts.ts';
import { generateLab, isGeneratedLabId } from '../generatedLabs.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { suggestTopic } from '../topics.ts';
import type { LabSummary } from './filter.ts';

export function refuseReservedLab(store: SessionStore, id: string): void {
  const exam = findReservingExam(id, store.exams(), store.readProgress());
  if (exam)
    throw new SessionError(
      `The lab ${id} is reserved for the exam ${exam.id}, and becomes available after you finish that exam. Run \`cka-lab exam start ${exam.id}\` to take it.`,
    );
}

/** The ID of an incident or of a generated task is accepted too, and generates that lab. */
export function requireLabById(store: SessionStore, id: string): Lab {
  const generated = generateLab(store, id);
  if (generated) return generated;
  if (isGeneratedLabId(id))
    throw new SessionError('No faults match these options. Run `cka-lab incident list` to list the faults.');
  refuseReservedLab(store, id);
  const found = store.findLab(id);
  if (found) return found;
  throw new SessionError(describeUnknownLab(store, id));
}

function describeUnknownLab(store: SessionStore, id: string): string {
  const otherKinds = [
    { noun: 'a drill', command: 'drill', items: store.drills() },
    { noun: 'a tutorial', command: 'tutorial', items: store.tutorials() },
    { noun: 'an exam', command: 'exam start', items: store.exams() },
  ];
  const other = otherKinds.find(({ items }) => items.some((item) => item.id === id));
  if (other) return `"${id}" is ${other.noun}, not a lab. Run \`cka-lab ${other.command} ${id}\` to start it.`;

  const names = [...store.labs(), ...listTaskFamilies()].map((lab) => lab.id);
  return `Unknown lab "${printable(id)}".${suggestTopic(store, id, names)} Run \`cka-lab labs\` to list the labs.`;
}

/** Returns the open lab with its values. The retry of an exam task also keeps the task's hosts. */
export function fillOpenedLab(template: Lab, { values = {}, retry }: Opened): Lab {
  const lab = labForTask(template, { values, ...retry });
  return retry?.host === undefined ? lab : { ...lab, host: lab.host ?? retry.host };
}

export const countAttempts = (store: SessionStore, id: string): number => store.readProgress().labs[id]?.attempts ?? 0;

/** A result or an open attempt with the values that it had. */
type VariantUse = Pick<LabAttempt, 'values'> & { points?: number; isGraded?: boolean };

/** The results of the lab, oldest first. */
function listResults({ attempts, exams }: UserProgress, id: string): VariantUse[] {
  const tasks = exams.flatMap(({ at, tasks: own }) => own.map((task) => ({ ...task, at, isGraded: true })));
  return [...tasks, ...attempts.map((attempt) => ({ ...attempt, isGraded: attempt.mode === 'test' }))]
    .filter(({ lab }) => lab === id)
    .sort((a, b) => a.at - b.at);
}

/** The next attempt numbers, which have every variant of the lab once. */
const listNextVariants = (store: SessionStore, { id, values = {} }: Lab): number[] =>
  Array.from({ length: countVariants(values) }, (_, i) => countAttempts(store, id) + i);

/**
 * The attempt number whose values practice gets. Each attempt has other values, except that the repair of a test or an
 * exam task keeps those of the loss, which leaves the others to its retest.
 */
export function chooseLabVariant(store: SessionStore, labTemplate: Lab): number {
  const last = listResults(store.readProgress(), labTemplate.id).findLast((one) => one.isGraded || one.points === 100);
  const isLost = (number: number): boolean => deepEqual(last?.values, drawValues(labTemplate, number));
  const kept = last && last.points !== 100 ? listNextVariants(store, labTemplate).find(isLost) : undefined;
  return kept ?? countAttempts(store, labTemplate.id);
}

export const drawNextAttemptValues = (store: SessionStore, labTemplate: Lab): PlaceholderValues =>
  drawValues(labTemplate, chooseLabVariant(store, labTemplate));

/**
 * The attempt number whose values a test gets. An exam draws its values by its seed, so the next number could repeat them.
 * Values that the user has not had come first. Those of a test or an exam come last, and then those of the latest repair.
 */
export function chooseTestVariant(store: SessionStore, labTemplate: Lab): number {
  const progress = store.readProgress();
  const { opened } = progress;
  const results = listResults(progress, labTemplate.id);
  const uses: VariantUse[] = [
    ...results,
    ...(opened?.lab === labTemplate.id ? [opened] : []),
    ...results.filter(({ isGraded }) => isGraded),
    ...results.filter((one) => one.isGraded || one.points === 100).slice(-1),
  ];

  const findLastUse = (number: number): number => {
    const values = drawValues(labTemplate, number);
    return uses.findLastIndex((use) => deepEqual(use.values, values));
  };
  const [variant] = listNextVariants(store, labTemplate).sort((a, b) => findLastUse(a) - findLastUse(b));
  return variant ?? countAttempts(store, labTemplate.id);
}

export function withPlausibleBestTime(record: LabRecord | undefined, { minutes }: Lab): LabRecord | undefined {
  if (!record) return undefined;
  const { fastest = 0, ...untimed } = record;
  return isPlausibleTime(fastest, minutes) ? record : untimed;
}

/** Whether an attempt on a real cluster earned all the points that could be graded there. */
function hasPassedOnRealCluster(lab: Lab, attempts: readonly LabAttempt[]): boolean {
  const own = attempts.filter((attempt) => attempt.lab === lab.id);
  return own.some(({ points, maxPoints }) => maxPoints !== undefined && points >= maxPoints);
}

export function labStateOf(lab: Lab, { opened, labs, attempts }: UserProgress, isDue: boolean): LabSummary['state'] {
  const record = labs[lab.id];
  if (opened?.lab === lab.id) return 'open';
  if (record?.best === 100) return isDue ? 'due' : 'solved';
  if (hasPassedOnRealCluster(lab, attempts)) return 'passed';
  // A task that was only displayed in a canceled exam also has a record.
  return record && (record.attempts > 0 || record.checks > 0 || record.solutionSeen) ? 'tried' : 'new';
}

/** Explains why `labInUse` did not find a lab, as a predicate for its name. */
export const describeMissingLab = (id: string): string =>
  isGeneratedLabId(id) || id.startsWith(playedLabPrefix)
    ? 'was saved in labs/labs.json in the data directory, but that file was damaged or deleted'
    : 'is not included in this version of cka-lab';
