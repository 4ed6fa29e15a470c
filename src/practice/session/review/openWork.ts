// What the hints and `why` need to know about the work in the open lab.
import type { DiagnosisResult, RecordedWork } from '../../diagnosis/types.ts';
import type { CheckResult } from '../../labs/index.ts';
import { diagnoseOpenStep } from '../labs/stepDiagnosis.ts';
import type { SessionStore } from '../sessionStore.ts';
import { diagnoseAttempt, loadRecordedWork, maxDiagnosisWork, mayHaveStarted } from './diagnosis.ts';
import type { RecordedAttempt } from './grading.ts';
import { trackOpenSlips } from './slipRecording.ts';

export interface OpenWork {
  /** False if the user has certainly changed nothing. */
  mayHaveStarted(): boolean;
  /** Whether the user has checked the work since its last change. */
  isChecked(): boolean;
  /** `results` are those of the present state. `known` is a diagnosis that another process has made of it. */
  diagnose(results: readonly CheckResult[], known?: DiagnosisResult): DiagnosisResult;
  /** Returns undefined unless the attempt is recorded. */
  load(): RecordedWork | undefined;
}

const notRecorded: DiagnosisResult = { diagnosis: undefined, hasStarted: false, isComplete: true };

export const openWork = (store: SessionStore, attempt: RecordedAttempt | undefined): OpenWork => ({
  mayHaveStarted: () => attempt !== undefined && mayHaveStarted(attempt),
  isChecked: () =>
    attempt?.timeline.events.findLast(({ type }) => type === 'check' || type === 'change')?.type === 'check',
  load: () => attempt && loadRecordedWork(store, attempt),
  diagnose(results, known) {
    if (!attempt) return diagnoseOpenStep(store, results, maxDiagnosisWork.patient) ?? notRecorded;

    const saveSlips = trackOpenSlips(store, 'help');
    const found = known ?? diagnoseAttempt(store, attempt, results);
    saveSlips(found);
    return found;
  },
});
