// Opens a lab in two phases. Preparing is slow and saves nothing, so it can be canceled. Committing is one transaction.
import { setSlowApiServer } from '#cluster/apiServerOutage.ts';
import { copyClusterState } from '#cluster/copy.ts';
import type { ClusterState } from '#cluster/index.ts';
import {
  drawValues,
  firstPageOf,
  givenFilesOf,
  hasValues,
  type Lab,
  type PlaceholderValues,
  type SavedOutline,
  withoutAnswerFiles,
  withValues,
} from '../../labs/index.ts';
import { ensureLabRecord, type Opened, positionAt, type RepairedTask } from '../../progress/index.ts';
import type { AttemptHeader, AttemptSetup } from '../../review/record.ts';
import { describeSavedTask, isGeneratedLabId } from '../generatedLabs.ts';
import { startRecording } from '../review/start.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { loadOrPrepareStart } from '../starts/setup.ts';
import { classifyAttempt, rulesOf } from './attemptKinds.ts';
import { endAttempt } from './grading.ts';
import { chooseLabVariant, chooseTestVariant } from './selection.ts';
import { stepStartName } from './steps.ts';
import { leaveTutorialCluster } from './tutorialCluster.ts';

/** A new attempt at a lab, of which nothing has been saved yet. */
export interface PreparedAttempt {
  template: Lab;
  /** Set if the task was drawn for this attempt. */
  outline?: SavedOutline;
  state: ClusterState;
  /** The contents of the working directory. */
  files: Readonly<Record<string, string>>;
  /** Undefined if the attempt is not recorded. */
  record: { setup: AttemptSetup; about?: Pick<AttemptHeader, 'retryOf'> } | undefined;
  opened: Omit<Opened, 'lab' | 'startedAt' | 'attempt' | 'hints'>;
}

export function refuseInExam(store: SessionStore): void {
  if (store.readExam())
    throw new SessionError(
      'An exam is in progress, so this command is not available. Run `cka-lab exam status` to view the exam, `cka-lab exam finish` to finish it, or `cka-lab exam cancel` if you have not begun.',
    );
}

const nameTest = ({ finalCheck }: Opened): string => (finalCheck ? 'final check' : 'test');

/** Call before anything that would help with the open task. `command` is the name of the subcommand, such as `hint`. */
export function refuseHelp(store: SessionStore, command: string): void {
  refuseInExam(store);
  const { opened } = store.readProgress();
  if (opened?.mode === 'test')
    throw new SessionError(
      `A ${nameTest(opened)} is in progress, so \`cka-lab ${command}\` is not available. Run \`cka-lab submit\` to have the ${nameTest(opened)} graded. The task then continues as a lab.`,
    );
}

export function refuseWhenBusy(store: SessionStore): void {
  refuseInExam(store);
  const { opened, tutorialCluster } = store.readProgress();
  const lab = opened?.lab;
  if (tutorialCluster !== undefined)
    throw new SessionError(
      `The tutorial ${tutorialCluster.id} is in progress on its own cluster. Run \`cka-lab stop\` to return to the sandbox cluster.`,
    );
  if (opened?.mode === 'test')
    throw new SessionError(
      `A ${nameTest(opened)} is in progress. Run \`cka-lab stop\` to have it graded and return to the sandbox cluster.`,
    );
  if (lab)
    throw new SessionError(
      `The lab ${lab} is in progress. Run \`cka-lab reset\` to restart it on a new cluster, or \`cka-lab stop\` to return to the sandbox cluster.`,
    );
}

export function prepareAttempt(
  store: SessionStore,
  template: Lab,
  kept?: PlaceholderValues,
  variant: number = chooseLabVariant(store, template),
): PreparedAttempt {
  const values = kept ?? drawValues(template, variant);
  const lab = withValues(template, values);
  const { state, before, setup } = loadOrPrepareStart(store, { lab });
  return {
    template,
    ...(!kept && isGeneratedLabId(lab.id) && { outline: describeSavedTask(store, lab).outline }),
    state,
    files: givenFilesOf(lab),
    // A review grades every state with the same checks, so it cannot follow steps.
    record: lab.steps ? undefined : { setup: { template, values, before } },
    opened: {
      ...(hasValues(template) ? { values } : {}),
      ...(setup && { position: positionAt(firstPageOf(lab), setup) }),
      before,
    },
  };
}

/** Replaces the current cluster and any open lab with the attempt. An open test is graded first. */
export function commitAttempt(store: SessionStore, prepared: PreparedAttempt): void {
  const { template, outline, state, files, record, opened } = prepared;
  const lab = template.id;
  setSlowApiServer(state.hosts, opened.mode === 'test');
  store.transact(() => {
    // Another window may have started an exam during the preparation.
    refuseInExam(store);
    endAttempt(store);
    store.writeWorkDirectory(lab, files);

    const about = record?.about ?? { number: (store.readProgress().labs[lab]?.attempts ?? 0) + 1 };
    const attempt = record && startRecording(store, state, record.setup, lab, about);
    leaveTutorialCluster(store);
    if (template.steps) store.suspend(stepStartName, copyClusterState(state));
    store.enter(state);
    store.saveLabs([template]);
    store.changeProgress((draft) => {
      draft.opened = {
        lab,
        startedAt: store.now(),
        ...(attempt === undefined ? {} : { attempt }),
        hints: 0,
        ...opened,
      };
      if (template.source || rulesOf(classifyAttempt(draft.opened)).saves !== 'all') return;
      const labRecord = Object.assign(
        ensureLabRecord(draft, lab),
        { lastOpenedAt: store.now() },
        outline && { outline },
      );
      if (labRecord.attempts++ === 0) labRecord.openedAt = store.now();
    });
  });
}

/** `kept` are the values of the attempt that is being restarted. */
export function enterLab(store: SessionStore, template: Lab, kept?: PlaceholderValues, repair?: RepairedTask): void {
  const prepared = prepareAttempt(store, withoutAnswerFiles(template), kept);
  commitAttempt(store, { ...prepared, opened: { ...prepared.opened, ...(repair && { repair }) } });
}

export function enterTest(store: SessionStore, template: Lab, variant = chooseTestVariant(store, template)): void {
  const prepared = prepareAttempt(store, template, undefined, variant);
  commitAttempt(store, { ...prepared, opened: { ...prepared.opened, mode: 'test' } });
}
