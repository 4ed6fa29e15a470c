// The public API for labs: loading, setup, checking and scoring.
export type { Finding } from './checks/kind.ts';
export { describeTarget } from './checks/target.ts';
export { type Drill, type DrillGroup, drillGroups, drillToLab, worksOffline } from './drills/drill.ts';
export { diffEditedFile } from './drills/edits.ts';
export { listUnmetRequirements, type UnmetRequirement } from './drills/unmet.ts';
export { countKeystrokes, markDifferences, type SolutionLine, shortestSolution } from './drills/shortest.ts';
export { loadDrills } from './drills/load.ts';
export { drawCustomExam, timeLimitFor } from './exams/custom.ts';
export { countAvailableTasks, fillExamPlan } from './exams/fill.ts';
export { loadExam } from './exams/load.ts';
export type { ExamPlan } from './exams/plan.ts';
export { drawExam, examMinutes, shuffleLabs, targetTimeShare } from './exams/random.ts';
export {
  gradeLab,
  unopenedScore,
  gradeOnRealCluster,
  isQuickCheck,
  type RealClusterWorld,
} from './grade.ts';
export { generateIncident, incidentMinutes, outlineIncident } from './incidents/generate.ts';
export { matchesOutput } from './incidents/health/observe.ts';
export { formatIncidentId, maxIncidentSeed, parseIncidentId } from './incidents/id.ts';
export { faultLayerNames } from './incidents/layers.ts';
export { chooseIncidentSeed } from './incidents/seed.ts';
export { loadDistraction, loadFault, loadIncidentApplication } from './incidents/load.ts';
export type {
  IncidentCatalog,
  IncidentOptions,
  IncidentPlan,
  InjectionStep,
  PlannedFault,
} from './incidents/types.ts';
export {
  type DocsLink,
  type ExamDomain,
  type PlaceholderValues,
  domains,
  givenFilesOf,
  withoutAnswerFiles,
  type Lab,
  type LabOutline,
  domainWeights,
} from './lab.ts';
export type { LabFiles } from './labFiles.ts';
export { loadLab, loadOwnLab, formatLabViolation, formatSetupError } from './load.ts';
export { loadPage } from './pages/load.ts';
export {
  type DocsPage,
  codeBlockLines,
  manifestFileName,
  firstSentence,
  codeBlockHost,
  type PagePart,
  pageGroups,
  relatedPagesFor,
  splitPageParts,
} from './pages/page.ts';
export { type FoundPage, bestMatchingLines, searchPages } from './pages/search.ts';
export { LabError } from './positionedYaml.ts';
export { maxSettleMs, PreparationError, prepareLab, runSetupStep, runSetupSteps } from './prepare.ts';
export type { SavedOutline } from './outline.ts';
export { captureBaselines, captureLabSnapshot } from './captureSnapshot.ts';
export { createLabMatcher } from './search.ts';
export { labSchema, resolveCheckAliases } from './schema.ts';
export { recordInjection } from './incidents/health/baseline.ts';
export { selectRealClusterChecks } from './realClusterChecks.ts';
export { type CheckResult, isSolvingScore, maxPointsOf, type LabScore, checkStatusOf } from './score.ts';
export type { LabSnapshot } from './snapshot.ts';
export { loadSkills, type Skill } from './skills.ts';
export { applyEdit } from './steps/edit.ts';
export { Syllabus } from './steps/syllabus.ts';
export { stepLabDefaults } from './steps/load.ts';
export { formatBlockLabel, parsePage, renderPage, type RunnableBlock } from './steps/markup.ts';
export { firstPageOf, labAtPage, labPageAt, playedLabPrefix } from './steps/pages.ts';
export { fileModePattern } from './steps/schema.ts';
export type {
  LabHostFile,
  LabPage,
  LabSource,
  LabStep,
  MissingRequirement,
  SetupProblem,
  SetupReport,
} from './steps/types.ts';
export { isScriptCheck } from './checks/script.ts';
export { isDomain, createLabTemplate } from './template.ts';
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
export { taskHosts, withLocalPaths } from './task.ts';
export { declaredReleaseOf, pinRelease } from './release.ts';
export { drawValues, allLabVariants, fillPlaceholders, hasValues, withReleaseValues, withValues } from './values.ts';
export type { LabCommandResult, LabCluster, LabScript } from './labCluster.ts';
export { explainLab } from './explanation.ts';
export { translateKoreanTerms } from './koreanTerms.ts';
