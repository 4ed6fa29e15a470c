// Grades the open lab. A test is graded once, by whatever ends it.
import { setSlowApiServer } from '#cluster/apiServerOutage.ts';
import type { Lab, LabScore } from '../../labs/index.ts';
import type { Opened } from '../../progress/index.ts';
import { scoreLab } from '../../runner/score.ts';
import type { SessionStore } from '../sessionStore.ts';
import { recordScore } from './results.ts';
import { fillOpenedLab } from './selection.ts';

export const gradeOpenLab = (store: SessionStore, lab: Lab, { before }: Opened): LabScore =>
  store.withCluster((cluster) => scoreLab(lab, cluster, before, (path) => store.readFile(lab.id, path)));

/** Adds a check to the attempt's record, for its review and for the report of a dispute. */
export function recordCheck({ attempts }: SessionStore, { attempt, mode }: Opened, score: LabScore): void {
  if (attempt === undefined) return;
  const results = score.results.map(({ title, weight, points, findings }) => ({ title, weight, points, findings }));
  const event = { type: 'check', score: { points: score.points, results, ...(mode && { mode }) } } as const;
  if (mode === 'test') attempts?.appendAtCommit(attempt, event);
  else attempts?.append(attempt, event);
}

/**
 * Grades the open test as its cluster is, and continues it as practice. Returns undefined if no test is open. Call it
 * first in the transaction that replaces the cluster, because it saves the files of open editors.
 */
export function endTest(store: SessionStore): LabScore | undefined {
  return store.transact(() => {
    const { opened } = store.readProgress();
    const template = opened?.mode === 'test' ? store.labInUse(opened.lab) : undefined;
    if (!opened || !template) return undefined;
    const lab = fillOpenedLab(template, opened);
    const score = gradeOpenLab(store, lab, opened);
    store.withCluster(({ state }) => setSlowApiServer(state.hosts, false));
    recordCheck(store, opened, score);
    recordScore(store, lab, score);
    return score;
  });
}
