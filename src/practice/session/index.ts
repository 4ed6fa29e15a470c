// The entry point for the CLI and the app: the session, and the types and functions that its results need.

export { printable } from '#lib/formats/printable.ts';
export type { CheckDiagnosis, DiagnosedScore, Diagnosis } from '../diagnosis/types.ts';
export { deployApplication, deploymentKeyOf, listApplicationDeployments } from '../runner/incidents/application.ts';
export { type PreparedLabCluster, prepareLabCluster } from '../runner/prepare.ts';
export { scoreLab } from '../runner/score.ts';
export type { LineCompletions } from '../terminal/completion/index.ts';
export { type HistoryExpansionResult, splitHistoryWords } from '../terminal/historyExpansion.ts';
export { newTerminal, type TerminalState, UserTerminal } from '../terminal/index.ts';
export { DocsCatalog } from './docsCatalog.ts';
export { DrillRunner } from './drills/index.ts';
export { searchDrills } from './drills/rounds.ts';
export type {
  DrillHint,
  DrillResult,
  DrillRound,
  DrillRoundTotals,
  DrillSummary,
  DrillView,
  SprintScore,
} from './drills/types.ts';
export { ExamRunner } from './exams/index.ts';
export type { ExamSelection } from './exams/plan.ts';
export type { LostExamTask, RepairProgress } from './exams/repairs.ts';
export { addDiagnoses, type ExamReport, type TaskReport } from './exams/report.ts';
export type { ExamOptions, ExamSummary } from './exams/start.ts';
export type { PracticeSuggestion } from './exams/suggestions.ts';
export { type ExamTask, type ExamView, examWarnings } from './exams/view.ts';
export type { FinalCheckReport } from './finalChecks/index.ts';
export { isGeneratedLabId } from './generatedLabs.ts';
export { canMoveOn, findSequel, isAttemptAt, isFinalCheck, rulesOf } from './labs/attemptKinds.ts';
export {
  filterLabs,
  type LabFilter,
  type LabSummary,
  labStates,
  previewLab,
} from './labs/filter.ts';
export type { FamilySummary } from './labs/generatedTasks.ts';
export type { RevealedHint, RevealedSolution } from './labs/help.ts';
export type { OpenLab } from './labs/openLab.ts';
export type { WorkedSolution } from './labs/solution.ts';
export type { OpenTutorial, TutorialSummary } from './labs/tutorials.ts';
export type { FailedRetest, LossView } from './lossView.ts';
export type { ProgressOverview, ProgressTracker } from './progress.ts';
export type { DailyEstimate, ProgressSnapshot, SkillDetail } from './progressSnapshot.ts';
export type { ProgressView } from './progressView.ts';
export {
  createRealClusterStore,
  formatObjectName,
  listManualSteps,
  type RealLabPlan,
  RealLabs,
  type RealServer,
} from './real/index.ts';
export { Session } from './session.ts';
export { SessionError, type SessionStore } from './sessionStore.ts';
