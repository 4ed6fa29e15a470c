// The kinds of attempt that can be open. For each, this file decides what is saved, whether the work is protected, and
// what comes next.
import { playedLabPrefix } from '../../labs/index.ts';
import type { Opened, RepairedTask } from '../../progress/index.ts';
import { finalCheckItem, type PlanItem } from '../../progress/study/index.ts';
import { isChangeOrSubmission } from '../../review/record.ts';
import type { SessionStore } from '../sessionStore.ts';
import type { AttemptKind, OpenLab } from './openLab.ts';

interface AttemptRules {
  /** It has no help, and whatever ends it has it graded once. */
  isGraded: boolean;
  /** The results that become part of the progress. A `submission` is kept apart from the attempts. */
  saves: 'all' | 'solve' | 'submission' | 'nothing';
  /** What the user's work begins with: the task's own start, a graded submission, or other earlier work. */
  begins: 'atStart' | 'afterSubmission' | 'midway';
}

const rules: Readonly<Record<AttemptKind['kind'], AttemptRules>> = {
  lab: { isGraded: false, saves: 'all', begins: 'atStart' },
  thirdParty: { isGraded: false, saves: 'nothing', begins: 'atStart' },
  test: { isGraded: true, saves: 'all', begins: 'atStart' },
  afterTest: { isGraded: false, saves: 'all', begins: 'afterSubmission' },
  finalCheck: { isGraded: true, saves: 'submission', begins: 'midway' },
  afterFinalCheck: { isGraded: false, saves: 'nothing', begins: 'afterSubmission' },
  retry: { isGraded: false, saves: 'nothing', begins: 'midway' },
  retriedTest: { isGraded: false, saves: 'solve', begins: 'midway' },
  repair: { isGraded: false, saves: 'all', begins: 'atStart' },
  // The exam has already recorded the failure, so trying again must not add a second one.
  continuedRepair: { isGraded: false, saves: 'solve', begins: 'midway' },
};

export const rulesOf = ({ kind }: AttemptKind): AttemptRules => rules[kind];

type SavedKind = Pick<Opened, 'lab' | 'mode' | 'finalCheck' | 'retry' | 'repair' | 'testTime'>;

export function classifyAttempt({ lab, mode, finalCheck, retry, repair, testTime }: SavedKind): AttemptKind {
  if (finalCheck) return { kind: mode ? 'finalCheck' : 'afterFinalCheck' };
  if (mode) return { kind: 'test' };
  if (repair) return { kind: retry ? 'continuedRepair' : 'repair', repair };
  if (retry) return { kind: testTime === undefined ? 'retry' : 'retriedTest' };
  if (testTime !== undefined) return { kind: 'afterTest' };
  return { kind: lab.startsWith(playedLabPrefix) ? 'thirdParty' : 'lab' };
}

export const isFinalCheck = ({ kind }: AttemptKind): boolean => kind === 'finalCheck' || kind === 'afterFinalCheck';

/** Whether to ask before the lab is ended or replaced. `mayHaveStarted` reads the whole record, which is slower. */
export function hasUnsavedWork(store: SessionStore, open: OpenLab, mayHaveStarted: () => boolean): boolean {
  if (open.solved) return false;

  const { isGraded, begins } = rulesOf(open);
  const { attempts } = store;
  const { attempt: id, real, startedAt = 0 } = store.readProgress().opened ?? {};
  if (isGraded || real) return true;
  if (!attempts) return begins !== 'afterSubmission';
  if (id === undefined || !attempts.ids().includes(id)) return true;

  if (begins === 'atStart') return mayHaveStarted();

  // The earlier work has its result, or can be restored from its record. The clock may have been set back since.
  const last = attempts.readEvents(id)?.findLast(isChangeOrSubmission);
  return last?.type === 'change' || attempts.hasChangesAfter({ id, place: open.lab.id }, startedAt);
}

/** After a submission, the user can move on without solving the task. */
export const canMoveOn = (open: OpenLab): boolean => open.solved || rulesOf(open).begins === 'afterSubmission';

/** The item of today's list that the attempt belongs to. */
function findPlanItemOf({ kind, lab }: OpenLab): Pick<PlanItem, 'kind' | 'id'> {
  if (kind === 'finalCheck') return { kind: 'drill', id: finalCheckItem.id };
  const isTest = kind === 'test' || kind === 'afterTest' || kind === 'retriedTest';
  return { kind: isTest ? 'test' : lab.incident ? 'incident' : 'lab', id: lab.id };
}

/** Whether the attempt is work on the item. The retest of a written lab has the ID of the practice before it. */
export const isAttemptAt = (open: OpenLab, { id, cause }: Pick<PlanItem, 'id' | 'cause'>): boolean =>
  findPlanItemOf(open).id === id && (cause.kind !== 'retest' || open.kind === 'test');

/** What comes next: the lost task after `repair`, even if that is unsolved, or the item of today's list after `planItem`. */
export const findSequel = (open: OpenLab): { repair: RepairedTask } | { planItem: Pick<PlanItem, 'kind' | 'id'> } =>
  'repair' in open ? { repair: open.repair } : { planItem: findPlanItemOf(open) };
