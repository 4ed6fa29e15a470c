// The public API for saved progress: attempts, results, positions, and their migrations.

export type { LabAttempt } from './attempt.ts';
export { isPlausibleTime, maxEditorTime, maxIdleTime } from './durations.ts';
export {
  type ExamRecord,
  hasPointsOrTime,
  isHardExam,
  isMeasurement,
  isTopicExam,
  type TaskRecord,
  wasAttempted,
  wasDisplayed,
  wasSkipped,
} from './examRecord.ts';
export { failedLabs } from './failed.ts';
export { upgradeProgressToFormat14 } from './migrations/format14.ts';
export { upgradeProgressToFormat17 } from './migrations/format17.ts';
export { upgradeLegacyProgress } from './migrations/index.ts';
export { classifyMistakes, divideCostOfLimit, sumPointsLostTo } from './mistakes.ts';
export {
  type ClusterObjectRef,
  createEmptyProgress,
  type DrillRun,
  dailyMinutesRange,
  ensureLabRecord,
  experienceLevels,
  findSolutionExpiry,
  type LabRecord,
  mergeProgress,
  type Opened,
  type RealCluster,
  type RepairedTask,
  recordAttempt,
  recordDrillRun,
  type SavedTerminalState,
  type StudyGoal,
  type UserProgress,
} from './progress.ts';
export { listLossesFirst } from './repairs.ts';
export { findReservingExam, isUnseenExam, listOfferedLabs } from './reservedExams.ts';
export type { RunningExam, RunningTask } from './runningExam.ts';
export { validateProgress } from './schema.ts';
export {
  ensureTutorialRecord,
  findReplacementStep,
  finishTutorial,
  forgetTutorialPositions,
  listFinishTimes,
  positionAt,
  type StepPosition,
  saveTutorialPosition,
  type TutorialState,
  tutorialPositionOf,
  tutorialStateOf,
  viewedPageOf,
} from './stepPosition.ts';
export { identifyWork } from './workId.ts';
