// The items that the user may open next, and how to prepare their starting states ahead of time.
import { linkTarget } from '#linux/host/files.ts';
import type { UserProgress } from '../progress/index.ts';
import { finalCheckItem, isRequired, type PlanItem } from '../progress/study/index.ts';
import { DrillRunner } from './drills/index.ts';
import { createRunningExam, type ExamOptions } from './exams/start.ts';
import { pickFinalCheckTask } from './finalChecks/index.ts';
import { generateLab } from './generatedLabs.ts';
import { ProgressTracker } from './progress.ts';
import type { SessionStore } from './sessionStore.ts';
import { prepareInput, prepareStart, type StartRequest, StartRequests } from './starts/index.ts';

/** Plain JSON. Resolving an item can be slow, for example computing the plan, so that is part of its preparation. */
export type UpcomingItem =
  | { kind: 'start'; request: StartRequest }
  | { kind: 'lab' | 'test' | 'tutorial'; id: string }
  /** The first drill of a round, or the task of a final check. */
  | { kind: 'round'; name: string; drawnAt: number }
  /** The first task of an exam that has not started. */
  | { kind: 'exam'; id: string; options: ExamOptions }
  | { kind: 'examTask'; n: number }
  /** The lab that `cka-lab start` opens. */
  | { kind: 'recommended' }
  /** The item at this 0-based position among those of today's list that are still to be started, without pages. */
  | { kind: 'today'; position: number; drawnAt: number };

/** Changes when the user starts or finishes something, and so whenever an item may resolve differently. */
export const summarizePlanInputs = ({ opened, attempts, drills, exams, goal, walk }: UserProgress): unknown[] => [
  [opened?.lab, opened?.attempt, opened?.solvedAt, opened?.mode],
  [attempts.length, drills.length, exams.length],
  [goal, walk],
];

function toUpcomingItem({ kind, id }: PlanItem, drawnAt: number): UpcomingItem {
  if (kind === 'drill') return { kind: 'round', name: id, drawnAt };
  if (kind === 'exam') return { kind, id, options: { drawnAt } };
  return { kind: kind === 'tutorial' || kind === 'test' ? kind : 'lab', id };
}

const never = Number.POSITIVE_INFINITY;

function prepareRequest(store: SessionStore, request: StartRequest | undefined): number {
  // The labs of an exam are saved only when it starts, and reading them takes a lock.
  const labInUse: SessionStore['labInUse'] = (id) => generateLab(store, id) ?? store.findLab(id);
  return request ? prepareStart({ ...store, labInUse }, request) : never;
}

/**
 * Changes only the cache of starting states, and returns the milliseconds after which the item must be prepared again.
 * Throws what opening the item would throw.
 */
export function prepareUpcomingItem(store: SessionStore, item: UpcomingItem): number {
  const requests = new StartRequests(store);
  if (item.kind === 'start') return prepareRequest(store, item.request);
  if (item.kind === 'lab') return prepareRequest(store, requests.ofLab(item.id));
  if (item.kind === 'test') return prepareRequest(store, requests.ofTest(item.id));
  if (item.kind === 'examTask') return prepareRequest(store, requests.ofExamTask(item.n));
  if (item.kind === 'round' && item.name === finalCheckItem.id)
    return prepareRequest(store, requests.ofLab(pickFinalCheckTask(store)));
  if (item.kind === 'round') {
    const { ids, variant } = new DrillRunner(store).plan(item.name, item.drawnAt);
    return ids[0] === undefined ? never : prepareRequest(store, requests.ofDrill(ids[0], variant));
  }

  if (item.kind === 'exam') {
    const exam = createRunningExam(store, item.id, item.options);
    return prepareUpcomingItem({ ...store, readExam: () => exam }, { kind: 'examTask', n: exam.tasks[0]?.n ?? 1 });
  }

  if (item.kind === 'recommended') {
    const { next } = new ProgressTracker(store).plan();
    return prepareRequest(store, next && requests.ofLab(next.lab.id));
  }

  if (item.kind === 'today') {
    const open = store.readProgress().opened?.lab;
    const { items } = new ProgressTracker(store).plan();
    const next = items.filter((one) => isRequired(one) && one.kind !== 'page' && one.id !== open)[item.position];
    return next ? prepareUpcomingItem(store, toUpcomingItem(next, item.drawnAt)) : never;
  }

  const lab = store.tutorials().find(({ id }) => id === item.id);
  return lab?.hasOwnCluster ? prepareInput(store, { lab }) : never;
}

/** Loads the code of hosts, which the first terminal needs. The build defers it until one of its functions is called. */
export const loadHostCode = (): void => void linkTarget('/', '/');
