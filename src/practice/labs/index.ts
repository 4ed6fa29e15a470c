// The public API for labs: loading, setup, checking and scoring.

export { captureBaselines, captureLabSnapshot } from './captureSnapshot.ts';
export type { Finding } from './checks/kind.ts';
export { isScriptCheck } from './checks/script.ts';
export { describeTarget } from './checks/target.ts';
export { type Drill, type DrillGroup, drillGroups, drillToLab, worksOffline } from './drills/drill.ts';
export { diffEditedFile } from './drills/edits.ts';
export { loadDrills } from './drills/load.ts';
export { countKeystrokes, markDifferences, type SolutionLine, shortestSolution } from './drills/shortest.ts';
export { listUnmetRequirements, type UnmetRequirement } from './drills/unmet.ts';
export { drawCustomExam, timeLimitFor } from './exams/custom.ts';
export { countAvailableTasks, fillExamPlan } from './exams/fill.ts';
export { loadExam } from './exams/load.ts';
export { type ExamPlan, generatedExamId, hardExam, topicExamId } from './exams/plan.ts';
export { drawExam, examMinutes, shuffleLabs, targetTimeShare } from './exams/random.ts';
export { explainLab } from './explanation.ts';
export {
  gradeLab,
  gradeOnRealCluster,
  isQuickCheck,
  type RealClusterWorld,
  unopenedScore,
} from './grade.ts';
export { generateIncident, incidentMinutes, nominalMinutesOf, outlineIncident } from './incidents/generate.ts';
export { recordInjection } from './incidents/health/baseline.ts';
export { matchesOutput } from './incidents/health/observe.ts';
export { formatIncidentId, maxIncidentSeed, parseIncidentId } from './incidents/id.ts';
export { faultLayerNames } from './incidents/layers.ts';
export { loadDistraction, loadFault, loadIncidentApplication } from './incidents/load.ts';
export { chooseIncidentSeed } from './incidents/seed.ts';
export type {
  IncidentCatalog,
  IncidentOptions,
  IncidentPlan,
  InjectionStep,
  PlannedFault,
} from './incidents/types.ts';
export { translateKoreanTerms } from './koreanTerms.ts';
export {
  type DocsLink,
  domains,
  domainWeights,
  type ExamDomain,
  givenFilesOf,
  type Lab,
  type LabOutline,
  type PlaceholderValues,
  withoutAnswerFiles,
} from './lab.ts';
export type { LabCluster, LabCommandResult, LabScript } from './labCluster.ts';
export type { LabFiles } from './labFiles.ts';
export { type LevelName, levelNameOf, levelNames } from './levels.ts';
export { formatLabViolation, formatSetupError, loadLab, loadOwnLab } from './load.ts';
export type { SavedOutline } from './outline.ts';
export { loadPage } from './pages/load.ts';
export {
  codeBlockHost,
  codeBlockLines,
  type DocsPage,
  firstSentence,
  manifestFileName,
  type PagePart,
  pageGroups,
  relatedPagesFor,
  splitPageParts,
} from './pages/page.ts';
export { bestMatchingLines, type FoundPage, searchPages } from './pages/search.ts';
export { playedLabPrefix } from './playedLab.ts';
export { LabError } from './positionedYaml.ts';
export { maxSettleMs, PreparationError, prepareLab, runSetupStep, runSetupSteps } from './prepare.ts';
export { selectRealClusterChecks } from './realClusterChecks.ts';
export { declaredReleaseOf, pinRelease } from './release.ts';
export { labSchema } from './schema.ts';
export {
  type CheckResult,
  checkStatusOf,
  isCrossed,
  isSolvingScore,
  type LabScore,
  maxPointsOf,
  sortFailures,
  withLimitNote,
} from './score.ts';
export { createLabMatcher } from './search.ts';
export { loadSkills, type Skill } from './skills.ts';
export type { LabSnapshot } from './snapshot.ts';
export { applyEdit } from './steps/edit.ts';
export { stepLabDefaults } from './steps/load.ts';
export { formatBlockLabel, parsePage, type RunnableBlock, renderPage } from './steps/markup.ts';
export { firstPageOf, labAtPage, labPageAt } from './steps/pages.ts';
export { fileModePattern } from './steps/schema.ts';
export { Syllabus } from './steps/syllabus.ts';
export {
  commandsOf,
  findUnmetCondition,
  isTutorial,
  listExpectations,
  matchesStepOutput,
  type Tutorial,
  type TutorialStep,
  tutorialStepAt,
  type UnmetCondition,
} from './steps/tutorial.ts';
export type {
  LabHostFile,
  LabPage,
  LabSource,
  LabStep,
  MissingRequirement,
  SetupProblem,
  SetupReport,
} from './steps/types.ts';
export { taskHosts, withLocalPaths } from './task.ts';
export { createLabTemplate, isDomain } from './template.ts';
export { findCompetencies, findTopics, type Topic } from './topics.ts';
export { allLabVariants, drawValues, fillPlaceholders, hasValues, withReleaseValues, withValues } from './values.ts';
