// The user's position in a lab that has steps. The open lab saves it as it is. Each tutorial keeps its own, which
// names the step by its ID, because a later release can add or remove steps.
import { getOwn } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { type Tutorial, tutorialStepAt } from '../labs/steps/tutorial.ts';
import type { SetupReport } from '../labs/steps/types.ts';

export interface StepPosition {
  /** The furthest page that has opened. 0 is the introduction, and the page after the last step is the closing page. */
  page: number;
  /** The earlier page at which to resume, while the user rereads it. */
  viewed?: number;
  /** Set if the step is complete, but the user has not moved on; `before` if it was complete when it opened. */
  done?: 'here' | 'before';
  /** The numbers of the steps that were skipped. */
  skipped: readonly number[];
  /** The number of hints that were shown in earlier steps. */
  earlierHints: number;
  /** The result of the current page's setup. */
  setup: SetupReport;
}

export function positionAt(page: number, setup: SetupReport = { output: '', problems: [] }): StepPosition {
  return { page, skipped: [], earlierHints: 0, setup };
}

export const viewedPageOf = ({ page, viewed = page }: StepPosition): number => viewed;

interface SavedTutorialPosition extends Pick<StepPosition, 'done'> {
  /** The ID of the tutorial. */
  walk: string;
  step: string;
  /** The last completed step, while the user rereads `step`. */
  passed?: string;
  /** The user has moved past the last step. */
  over?: true;
}

interface TutorialRecord {
  /** The position at which the user switched to another tutorial. */
  position?: SavedTutorialPosition;
  /** When the tutorial was last finished. Earlier releases did not record it. */
  finishedAt?: Instant;
  /** Set once the tutorial has been repeated. It is 0 if an early release saved no date. */
  firstFinishedAt?: Instant;
  /** When the user passed the challenge without the earlier steps. The two dates above are those of whole runs. */
  testedOutAt?: Instant;
  /** Set while the user is at the challenge after choosing "I know this". */
  isTestingOut?: true;
  /** When the tutorial was first finished in either way, which its lab and its test follow. Not recorded up to 2.0.0. */
  unitStartedAt?: Instant;
  /** The subjects that settle the unit: the tutorial's `test` when it was first finished. */
  test?: readonly string[];
  /** When the answer to the challenge was first shown, or the challenge was skipped. */
  challengeShownAt?: Instant;
  /** The user's last action in the tutorial, and the milliseconds that they have worked in it on that day. */
  worked?: { at: Instant; time: number };
}

export interface SavedTutorials {
  /** The position in the tutorial that was opened last. */
  walk?: SavedTutorialPosition;
  tutorials?: Record<string, TutorialRecord>;
}

export type TutorialState = 'new' | 'started' | 'finished';

const findSaved = ({ walk, tutorials }: SavedTutorials, id: string): SavedTutorialPosition | undefined =>
  walk?.walk === id ? walk : tutorials?.[id]?.position;

/** The latest comes first. */
export const listFinishTimes = (record: TutorialRecord = {}): Instant[] =>
  [record.finishedAt, record.firstFinishedAt, record.testedOutAt].filter((at) => at !== undefined);

/** If the furthest step that the user has reached has left the tutorial, returns the ID of the step that replaces it. */
export function findReplacementStep(saved: SavedTutorials, { id, movedSteps = {} }: Tutorial): string | undefined {
  const position = findSaved(saved, id);
  return position && getOwn(movedSteps, position.passed ?? position.step);
}

/** A step that a later release removed without a replacement counts as the first one. */
export function tutorialPositionOf(saved: SavedTutorials, tutorial: Tutorial): StepPosition {
  const { id, steps } = tutorial;
  const replacement = findReplacementStep(saved, tutorial);
  const { step, passed, done }: Partial<SavedTutorialPosition> =
    replacement === undefined ? { ...findSaved(saved, id) } : { step: replacement };
  const pageOf = (name?: string): number => Math.max(1, steps.findIndex((one) => one.id === name) + 1);
  const page = Math.max(pageOf(step), pageOf(passed));
  return { ...positionAt(page), ...(done && { done }), ...(pageOf(step) < page && { viewed: pageOf(step) }) };
}

/** A tutorial that the user is repeating counts as started. */
export function tutorialStateOf(saved: SavedTutorials, id: string): TutorialState {
  const position = findSaved(saved, id);
  if (position) return position.over ? 'finished' : 'started';
  return listFinishTimes(saved.tutorials?.[id]).length > 0 ? 'finished' : 'new';
}

export function ensureTutorialRecord(draft: SavedTutorials, id: string): TutorialRecord {
  draft.tutorials ??= {};
  draft.tutorials[id] ??= {};
  return draft.tutorials[id];
}

/** Makes this tutorial the current one, and keeps the position in the previous one. */
export function saveTutorialPosition(draft: SavedTutorials, tutorial: Tutorial, position: StepPosition): void {
  const { page, viewed, done } = position;
  const idAt = (number: number): string => tutorialStepAt(tutorial, number).id;
  if (findSaved(draft, tutorial.id)?.over && listFinishTimes(draft.tutorials?.[tutorial.id]).length === 0)
    ensureTutorialRecord(draft, tutorial.id).firstFinishedAt = 0;
  if (draft.walk && draft.walk.walk !== tutorial.id) ensureTutorialRecord(draft, draft.walk.walk).position = draft.walk;
  delete draft.tutorials?.[tutorial.id]?.position;
  draft.walk = { walk: tutorial.id, step: idAt(viewed ?? page), ...(done && { done }) };
  if (viewed !== undefined) draft.walk.passed = idAt(page);
}

export function finishTutorial(draft: SavedTutorials, tutorial: Tutorial, now: Instant): void {
  saveTutorialPosition(draft, tutorial, { ...positionAt(tutorial.steps.length), done: 'here' });
  if (draft.walk) draft.walk.over = true;

  const record = ensureTutorialRecord(draft, tutorial.id);
  if (listFinishTimes(record).length === 0) Object.assign(record, { unitStartedAt: now, test: [...tutorial.test] });
  if (record.isTestingOut) record.testedOutAt = now;
  else {
    if (record.finishedAt !== undefined) record.firstFinishedAt ??= record.finishedAt;
    record.finishedAt = now;
  }
  delete record.isTestingOut;
}

/** Discards the positions in unfinished tutorials, whose steps depend on objects in the sandbox. `kept` are IDs. */
export function forgetTutorialPositions(draft: SavedTutorials, kept: readonly string[]): void {
  const isLost = (position?: SavedTutorialPosition): boolean => !position?.over && !kept.includes(position?.walk ?? '');
  if (isLost(draft.walk)) delete draft.walk;
  for (const record of Object.values(draft.tutorials ?? {})) if (isLost(record.position)) delete record.position;
}

function mergeRecord(own: TutorialRecord, other: TutorialRecord): TutorialRecord {
  const collect = <Key extends keyof TutorialRecord>(key: Key) =>
    [own[key], other[key]].filter((value) => value !== undefined);
  const { unitStartedAt: _, ...merged } = own;
  const runs = [...collect('firstFinishedAt'), ...collect('finishedAt')];
  const firstRun = Math.min(...runs);
  const lastRun = Math.max(...runs);
  const testOuts = collect('testedOutAt');
  const firstFinish = Math.min(firstRun, ...testOuts);
  const test = [...new Set(collect('test').flat())];
  const shown = collect('challengeShownAt');
  const [worked] = collect('worked').sort((a, b) => b.at - a.at);

  return {
    ...merged,
    ...(collect('finishedAt').length > 0 && { finishedAt: lastRun }),
    ...(firstRun < lastRun && { firstFinishedAt: firstRun }),
    ...(testOuts.length > 0 && { testedOutAt: Math.min(...testOuts) }),
    ...(collect('unitStartedAt').includes(firstFinish) && { unitStartedAt: firstFinish }),
    ...(test.length > 0 && { test }),
    ...(shown.length > 0 && { challengeShownAt: Math.min(...shown) }),
    ...(worked && { worked }),
  };
}

/**
 * Keeps the first and the latest finish time of each tutorial, and its latest work. Positions belong to a cluster, so they
 * come from `own` only.
 */
export function mergeTutorialRecords(own: SavedTutorials, other: SavedTutorials): Pick<SavedTutorials, 'tutorials'> {
  const tutorials = new Map(Object.entries(own.tutorials ?? {}));
  for (const [id, record] of Object.entries(other.tutorials ?? {}))
    if ((record.finishedAt ?? record.testedOutAt ?? record.worked) !== undefined)
      tutorials.set(id, mergeRecord(tutorials.get(id) ?? {}, record));
  return tutorials.size > 0 ? { tutorials: Object.fromEntries(tutorials) } : {};
}
