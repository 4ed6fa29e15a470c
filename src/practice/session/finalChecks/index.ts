// Final checks: tests whose task has already been answered, correctly or with one mistake.

import { copyClusterState } from '#cluster/copy.ts';
import { fnv32, runCancelable } from '#lib/sim/index.ts';
import { addUserFiles } from '../../diagnosis/files.ts';
import { drawAnswer, rankFinalCheckTasks } from '../../families/finalChecks/cases.ts';
import { givenFilesOf, type LabScore, withValues } from '../../labs/index.ts';
import {
  buildStudyPlan,
  chooseFinalCheckTask,
  countRecentFinalChecks,
  isPending,
  StudyModel,
} from '../../progress/study/index.ts';
import type { WorkFileReader } from '../../runner/userFiles.ts';
import { commitAttempt, prepareAttempt, refuseInExam } from '../labs/enter.ts';
import type { OpenLab } from '../labs/openLab.ts';
import { fillOpenedLab, requireLabById } from '../labs/selection.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { loadOrPrepareStart } from '../starts/setup.ts';
import { listAnswerFiles, plantAnswer, sealAnswer, unsealAnswer } from './answer.ts';
import { explainFinalCheck, type FinalCheckExplanation } from './explanation.ts';

export interface FinalCheckReport extends FinalCheckExplanation {
  score: LabScore;
  /** The lab that continues the final check. */
  open: OpenLab;
  recent: { right: number; of: number };
}

/** Without a seed, the task stays the same until the user's progress changes, so that it can be prepared ahead. */
export function pickFinalCheckTask(store: SessionStore, seed?: number): string {
  const choose = (): string | undefined => {
    const model = new StudyModel(store);
    const { opened, finalChecks = [] } = model.progress;
    const planned = buildStudyPlan(model).items.flatMap((item) => (isPending(item) ? item.id : []));
    const order = fnv32(`${model.today} ${finalChecks.at(-1)?.at}`);
    return chooseFinalCheckTask(model, order, [...planned, ...(opened ? [opened.lab] : [])]);
  };
  const task = seed === undefined ? choose() : rankFinalCheckTasks(seed)[0];
  if (task === undefined) throw new SessionError('No final check is available.');
  return task;
}

export class FinalChecks {
  constructor(
    private readonly store: SessionStore,
    private readonly submitTest: () => LabScore & { open: OpenLab },
  ) {}

  /** A seed gives everyone the same task and the same answer. */
  start(chosenSeed?: number): void {
    const { store } = this;
    refuseInExam(store);

    const id = pickFinalCheckTask(store, chosenSeed);
    const seed = chosenSeed ?? store.now();
    const name = drawAnswer(id, seed);
    const prepared = prepareAttempt(store, requireLabById(store, id));
    const { before, values = {} } = prepared.opened;
    const task = { lab: withValues(prepared.template, values), before, start: prepared.state };
    const { state } = runCancelable(() => plantAnswer(task, name));
    const template = { ...prepared.template, answerFiles: listAnswerFiles(task.start, state) };
    commitAttempt(store, {
      template,
      state,
      files: { ...prepared.files, ...template.answerFiles },
      // A diagnosis quotes the descriptions of `wrong` scripts, which would blame the user for the planted mistake.
      record: { setup: { template: { ...template, wrong: {} }, values, before }, about: {} },
      opened: { ...prepared.opened, mode: 'test', finalCheck: sealAnswer(name, seed) },
    });
  }

  /** Grades the open final check like any test, and then finds the command that would have settled it. */
  submit(): FinalCheckReport {
    const { store } = this;
    const { open, lab, sealed, submission } = store.transact(() => {
      const { opened } = store.readProgress();
      const template = opened && store.labInUse(opened.lab);
      if (!template || !opened.finalCheck)
        throw new SessionError('No final check is in progress. Run `cka-lab start final-check` to start one.');

      const { open, ...score } = this.submitTest();
      const state = store.withCluster((cluster) => copyClusterState(cluster.state));
      const lab = fillOpenedLab(template, opened);
      const read: WorkFileReader = (path, until) => store.readFile(lab.id, path, until);
      const submitted = addUserFiles(lab, state, { names: Object.keys(givenFilesOf(lab)), read });
      return { open, lab, sealed: opened.finalCheck, submission: { score, submitted } };
    });
    const { state: start, before } = loadOrPrepareStart(store, { lab });
    const explanation = explainFinalCheck({ lab, before, start }, unsealAnswer(lab, sealed), submission);
    return { ...explanation, score: submission.score, open, recent: countRecentFinalChecks(store.readProgress()) };
  }
}
