// The public API of the skill model: standings, readiness, and the study plan.
export { dailyMinutesRange, experienceLevels } from '../labs/index.ts';
export { findNewTask, type LabRecommendation } from './labPicker.ts';
export { listHeldLabs, placementTest } from './mockExams.ts';
export { StudyModel } from './model.ts';
export { findUnseenIncident } from './newTasks.ts';
export { describeTaskOutcome, type TaskOutcome } from './outcome.ts';
export { buildStudyPlan, buildTomorrowsPlan, type StudyPlan } from './plan.ts';
export { isPending, type PlanItem } from './planItems.ts';
export { computeEarlierReadiness, computeReadiness, type DomainReadiness, type Readiness } from './readiness.ts';
export type { ReadinessGap } from './requirements.ts';
export { isMiss } from './results.ts';
export { formatDay, parseDay } from './schedule.ts';
export { isAbandoned } from './scoring.ts';
export { rankBySkills, rankLostTasks } from './setbacks.ts';
export type { GeneratedTaskSource } from './sources.ts';
export { computeDrillStanding, type DrillStanding, dueLabs } from './standings.ts';
