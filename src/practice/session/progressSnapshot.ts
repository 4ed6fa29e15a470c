// The progress at one instant, for screens that ask many questions about it without building the model again.
import { type LabOutline, parseIncidentId } from '../labs/index.ts';
import {
  type Answer,
  buildStudyPlan,
  computeReadiness,
  countTutorials,
  type DayFact,
  estimateScoreAt,
  findEndOfDay,
  findNextStep,
  findSkillTest,
  formatDay,
  type Gain,
  isProven,
  isTakingCourse,
  listDayFacts,
  listGains,
  listPracticeDays,
  listRecurringSlips,
  listTutorialStandings,
  minEstimateTasks,
  type PlanItem,
  parseDay,
  planSlipPractice,
  type Readiness,
  type RecurringSlip,
  type SkillStep,
  type StudyModel,
  type StudyPlan,
  type TutorialCount,
  type TutorialStanding,
} from '../progress/study/index.ts';
import { type LossView, listOpenLosses } from './lossView.ts';

export interface DailyEstimate {
  date: string;
  expected: number | null;
}

export interface SkillDetail {
  /** The tutorial, the lab or the test that takes the skill to its next state. */
  step: SkillStep | undefined;
  losses: readonly LossView[];
  /** Whether the latest test lost points. */
  hasLostPoints: boolean;
  /** Whether the latest test had full points, and is recent. */
  hasPassedTest: boolean;
}

const maxHistory = { days: 84, samples: 14 };

export class ProgressSnapshot {
  readonly readiness: Readiness;
  /** The numbers of the days with practice, in ascending order. */
  readonly practiceDays: readonly number[];
  readonly slips: readonly RecurringSlip[];
  readonly losses: readonly LossView[];
  private knownGains: readonly Gain[] | undefined;

  constructor(private readonly model: StudyModel) {
    this.readiness = computeReadiness(model);
    this.practiceDays = [...new Set(listPracticeDays(model))].sort((a, b) => a - b);
    this.slips = listRecurringSlips(model.progress, model.sources.day);
    this.losses = listOpenLosses(model);
  }

  plan(): StudyPlan {
    return buildStudyPlan(this.model);
  }

  /** The gains of all days. */
  get gains(): readonly Gain[] {
    this.knownGains ??= listGains(this.model);
    return this.knownGains;
  }

  get todaysGains(): Gain[] {
    return this.gains.filter(({ day }) => day === this.today);
  }

  findSlipPractice(slip: RecurringSlip): PlanItem {
    return planSlipPractice(this.model, slip);
  }

  /** The day of an answer, and the title of its task or drill. */
  describeAnswer({ kind, lab, title, at }: Answer): { day: number; title: string } {
    const { model } = this;
    const content = kind === 'drill' ? model.sources.drills().find(({ id }) => id === lab) : model.findOutline(lab);
    return { day: model.sources.day(at), title: title ?? content?.title ?? lab };
  }

  get today(): number {
    return this.model.today;
  }

  /** Undefined after a beginner's last tutorial, and for other users. */
  get courseProgress(): TutorialCount | undefined {
    return isTakingCourse(this.model) ? countTutorials(this.model) : undefined;
  }

  get isAfterExam(): boolean {
    return (parseDay(this.model.progress.goal?.examDate ?? '') ?? this.today) < this.today;
  }

  /** The expected score at the end of an earlier day. Null if Home showed no estimate, because too few tasks counted. */
  expectedAfter(daysAgo: number): number | null {
    const { model } = this;
    const end = findEndOfDay(model.sources, daysAgo);
    const { length: count } = model.evidence.filter(({ at, withdrawn }) => at <= end && !withdrawn);
    return count < minEstimateTasks ? null : (estimateScoreAt(model, end)?.expected ?? null);
  }

  /** Yesterday's expected score, if today's results have raised it. */
  findLowerEstimate(): number | undefined {
    const { model } = this;
    const before = model.evidence.some((result) => model.wasDoneToday(result)) ? this.expectedAfter(1) : null;
    return before !== null && before < (this.readiness.expected ?? 0) ? before : undefined;
  }

  /** The expected score at the end of some days since the first result, oldest first. The last one is today. */
  listHistory(): DailyEstimate[] {
    const { today } = this;
    const span = Math.min(maxHistory.days, today - (this.practiceDays[0] ?? today));
    const samples = Math.min(maxHistory.samples, span);
    const earlier = Array.from({ length: samples }, (_, i) => {
      const daysAgo = Math.round((span * (samples - i)) / samples);
      return { date: formatDay(today - daysAgo), expected: this.expectedAfter(daysAgo) };
    });
    return [...earlier, { date: formatDay(today), expected: this.readiness.expected }];
  }

  /** Undefined after a beginner's last tutorial, and for other users. */
  listCourse(): TutorialStanding[] | undefined {
    return isTakingCourse(this.model) ? listTutorialStandings(this.model) : undefined;
  }

  listDayFacts(): DayFact[] {
    return listDayFacts(this.model);
  }

  describeSkill(id: string): SkillDetail {
    const { state, lastTest } = this.model.progressOf(id);
    return {
      step: findNextStep(this.model, id),
      losses: this.losses.filter(({ skills }) => skills.includes(id)),
      hasLostPoints: lastTest !== undefined && !isProven({ state }),
      hasPassedTest: state === 'proven',
    };
  }

  /** Undefined if no task tests the skill, or none that the tutorials have covered for a beginner. */
  findTest(skill: string): LabOutline | undefined {
    return findSkillTest(this.model, skill);
  }

  /** The skills whose state an item can change, main skill first. Those of a hidden fault would give its cause away. */
  listSkillsOf({ kind, id, cause }: PlanItem): readonly string[] {
    const { model } = this;
    if (kind === 'tutorial') return model.sources.tutorials().find((tutorial) => tutorial.id === id)?.skills ?? [];
    const task =
      (kind === 'lab' || kind === 'test') && !parseIncidentId(id) && !cause.hidesFault
        ? model.findOutline(id)
        : undefined;
    return task ? model.skillsOf(task) : [];
  }
}
