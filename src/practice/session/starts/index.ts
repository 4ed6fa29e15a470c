// Requests for starting states, with which another thread or process prepares an item before the user opens it.
import { type Drill, drawValues, drillToLab, type Lab, withValues } from '../../labs/index.ts';
import type { RunningTask } from '../../progress/index.ts';
import { labForTask } from '../exams/hosts.ts';
import { chooseLabVariant, chooseTestVariant, countAttempts, requireLabById } from '../labs/selection.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import type { StartInput, TaskHosts } from './cache.ts';
import { runStartSetup } from './setup.ts';

type RequestedTask = TaskHosts & Pick<RunningTask, 'lab' | 'values'>;

/** Plain JSON that has every choice, so later progress does not change what it prepares. Numbers count from 0. */
export type StartRequest =
  | { kind: 'lab'; id: string; attempt: number }
  | { kind: 'drill'; id: string; run: number }
  | { kind: 'examTask'; task: RequestedTask; tasks: TaskHosts[] };

/** An entry that expires this soon is replaced, so that a renewal leaves no gap. */
const renewalMargin = 20_000;

const hostsOfTask = ({ n, host, hostnames }: TaskHosts): TaskHosts => ({
  n,
  ...(host !== undefined && { host }),
  ...(hostnames && { hostnames }),
});

export function createDrillInput(drill: Drill, run: number): StartInput {
  const template = drillToLab(drill);
  return { lab: withValues(template, drawValues(template, run)), isDrill: true };
}

/** `lab` has the task's values and hostnames. */
export const createTaskInput = (lab: Lab, task: TaskHosts, tasks: readonly TaskHosts[]): StartInput => ({
  lab,
  exam: { task: hostsOfTask(task), tasks: tasks.map(hostsOfTask) },
});

function resolveRequest(store: SessionStore, request: StartRequest): StartInput {
  if (request.kind === 'lab') {
    const template = requireLabById(store, request.id);
    return { lab: withValues(template, drawValues(template, request.attempt)) };
  }
  if (request.kind === 'drill') {
    const drill = store.drills().find(({ id }) => id === request.id);
    if (!drill) throw new SessionError(`Unknown drill "${request.id}".`);
    return createDrillInput(drill, request.run);
  }
  const { task, tasks } = request;
  const template = store.labInUse(task.lab);
  if (!template) throw new SessionError(`Unknown lab "${task.lab}".`);
  return createTaskInput(labForTask(template, task), task, tasks);
}

/**
 * Puts a starting state in the cache, and changes nothing else. Returns the milliseconds after which it must be renewed.
 * Throws what opening the item would throw.
 */
export function prepareInput(store: SessionStore, input: StartInput): number {
  const { starts } = store;
  if (!starts) return Number.POSITIVE_INFINITY;
  const lifetime = starts.lifetimeOf(input);
  if (lifetime > renewalMargin) return lifetime - renewalMargin;
  starts.save(input, runStartSetup(store, input));
  return Math.max(0, starts.lifetimeOf(input) - renewalMargin);
}

export const prepareStart = (store: SessionStore, request: StartRequest): number =>
  prepareInput(store, resolveRequest(store, request));

/** Creates the requests for what the user would get by opening an item now. */
export class StartRequests {
  constructor(private readonly store: SessionStore) {}

  /** Also accepts the ID of a generated task or an incident. */
  ofLab(id: string): StartRequest {
    const written = this.store.findLab(id);
    return {
      kind: 'lab',
      id,
      attempt: written ? chooseLabVariant(this.store, written) : countAttempts(this.store, id),
    };
  }

  ofTest(id: string): StartRequest {
    const written = this.store.findLab(id);
    return written ? { kind: 'lab', id, attempt: chooseTestVariant(this.store, written) } : this.ofLab(id);
  }

  ofDrill(id: string, variant?: number): StartRequest {
    return {
      kind: 'drill',
      id,
      run: variant ?? this.store.readProgress().drills.filter(({ drill }) => drill === id).length,
    };
  }

  /** Returns undefined if the exam in progress has no such task, or if its cluster exists. */
  ofExamTask(number: number): StartRequest | undefined {
    const { tasks = [] } = this.store.readExam() ?? {};
    const task = tasks.find(({ n }) => n === number);
    if (!task || task.before) return undefined;
    const { lab, values } = task;
    return {
      kind: 'examTask',
      task: { ...hostsOfTask(task), lab, ...(values && { values }) },
      tasks: tasks.map(hostsOfTask),
    };
  }
}
