// The public API for saved progress: attempts, results, positions, and their migrations.
export type { ExamRecord, TaskRecord } from './examRecord.ts';
export { findReservingExam, isUnseenExam, listOfferedLabs } from './reservedExams.ts';
export { failedLabs } from './failed.ts';
export { classifyMistakes, sumPointsLostTo } from './mistakes.ts';
export {
  dailyMinutesRange,
  experienceLevels,
  type StudyGoal,
  normalizeProgress,
  type DrillRun,
  type LabRecord,
  mergeProgress,
  createEmptyProgress,
  recordAttempt,
  recordDrillRun,
  type ClusterObjectRef,
  type Opened,
  type UserProgress,
  type RealCluster,
  type SavedTerminalState,
  ensureLabRecord,
} from './progress.ts';
export { validateProgress } from './schema.ts';
export { isPlausibleTime, repairDurations } from './durations.ts';
export { upgradeLegacyProgress } from './migrations/index.ts';
export type { LabAttempt, SavedResult } from './attempt.ts';
export {
  findReplacementStep,
  finishTutorial,
  forgetTutorialPositions,
  positionAt,
  saveTutorialPosition,
  type StepPosition,
  tutorialPositionOf,
  type TutorialState,
  tutorialStateOf,
  viewedPageOf,
} from './stepPosition.ts';
export type { RunningExam, RunningTask } from './runningExam.ts';
