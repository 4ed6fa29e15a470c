// The public API of the skill model: standings, readiness, and the study plan.
export { dailyMinutesRange, experienceLevels } from '../index.ts';
export { finalDays, formatDay, parseDay } from './calendar.ts';
export {
  type ChangeSubject,
  computeChanges,
  type ProgressChanges,
  type SkillChange,
} from './changes.ts';
export { listTutorialStandings, type TutorialStanding } from './courseStandings.ts';
export { type DayFact, listDayFacts } from './dayFacts.ts';
export type { ScoreRange } from './estimate.ts';
export { chooseFinalCheckTask, countRecentFinalChecks, finalCheckItem } from './finalChecks.ts';
export { type Gain, isFullGain, listGains } from './gains.ts';
export type { LabRecommendation } from './labPicker.ts';
export { findLesson, findLessonLoss, findTutorialToReread, rankTutorials } from './lessons.ts';
export { listHeldLabs, nameExam } from './mockExams.ts';
export { StudyModel } from './model.ts';
export {
  chooseTest,
  findNextStep,
  findSkillTest,
  type SkillStep,
  type TestChoice,
  type TestRequest,
} from './nextStep.ts';
export { findExamWork, findRetestDay, isRetestDue, type OpenLoss } from './openLosses.ts';
export {
  buildStudyCalendar,
  buildStudyPlan,
  buildTomorrowsPlan,
  isDayEnding,
  type StudyCalendar,
  type StudyPlan,
} from './plan.ts';
export {
  countTutorials,
  findExamMinutes,
  isPending,
  isRequired,
  isTakingCourse,
  type PlanItem,
  planLesson,
  type TutorialCount,
  targetOf,
} from './planItems.ts';
export { listPracticeDays } from './practiceDays.ts';
export { computeReadiness, type DomainReadiness, estimateScoreAt, type Readiness } from './readiness.ts';
export type { ExamWork } from './reasons.ts';
export { isExamTaskRepaired } from './repairs.ts';
export { minEstimateTasks, passMark, placementTest, type ReadinessGap } from './requirements.ts';
export { isMiss } from './results.ts';
export { findRetest } from './retests.ts';
export { findAdvisedMinutes } from './schedule.ts';
export { ranOutOfTime } from './scoring.ts';
export { rankBySkills, rankLostTasks } from './setbacks.ts';
export { isProven, levelOf, type SkillLevel, skillLevels } from './skillStates.ts';
export { listSlipDrills, planSlipPractice, slipRound } from './slipPractice.ts';
export {
  type Answer,
  type CountedSlip,
  findSlipChanges,
  listAnswers,
  listRecurringSlips,
  type RecurringSlip,
  type SlipChanges,
} from './slips.ts';
export { findEndOfDay, type GeneratedTaskSource, generatedTasksOf, isCoreTask, outlineDrawnTask } from './sources.ts';
export {
  computeDrillStatistics,
  computeSkipPenalty,
  computeSpeed,
  type DrillStatistics,
  findSprintRecord,
  isInaccurateSprint,
  isSprintDrill,
  listSprints,
  type SprintResult,
  sprintRound,
} from './sprints.ts';
export {
  computeDrillStanding,
  type DrillStanding,
  dueLabs,
  findOpenMiss,
  groupRunsByDrill,
  isLabDue,
} from './standings.ts';
export { findTestInDomain, findUnseenIncident, findWeeklySeed, shuffleSkills } from './tests.ts';
export { findTopicLab, listTopicTasks } from './topicTasks.ts';
export {
  explainMissingVim,
  listAvailableDrills,
  listBlockedDrills,
  listBlockedTutorials,
} from './vimLessons.ts';
