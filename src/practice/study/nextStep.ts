// What to start for one skill, or for `cka-lab test`.
import { isDomain, type LabOutline } from '../labs/index.ts';
import { findLabForSkill } from './labPicker.ts';
import type { StudyModel } from './model.ts';
import { buildStudyPlan } from './plan.ts';
import { isPending, type PlanItem } from './planItems.ts';
import { listLackingDomains } from './requirements.ts';
import { generatedTasksOf, isDrawn, type TaskOutline } from './sources.ts';
import { findTest, findTestAmong, findTestInDomain, rankSkillsForTest, shuffleSkills } from './tests.ts';

export type SkillStep = Pick<PlanItem, 'kind' | 'id' | 'title' | 'minutes'>;

/** The exercise that takes a skill to its next state. A user with experience starts with a lab, not with the tutorial. */
export function findNextStep(model: StudyModel, skill: string): SkillStep | undefined {
  const { nextStep } = model.progressOf(skill);
  const needsTutorial = nextStep === 'tutorial' && (model.progress.goal?.experience ?? 'new') === 'new';
  const toStep = (kind: SkillStep['kind'], found?: Omit<SkillStep, 'kind'>): SkillStep | undefined =>
    found && { kind, id: found.id, title: found.title, minutes: found.minutes };
  const tutorial = needsTutorial ? model.sources.tutorials().find(({ skills }) => skills.includes(skill)) : undefined;
  const test = nextStep === 'test' ? findTest(model, { skill }) : undefined;
  return toStep('tutorial', tutorial) ?? toStep('test', test) ?? toStep('lab', findLabForSkill(model, skill));
}

export interface TestRequest {
  /** The ID of a skill, a family or a domain, or of a generated task or an incident. */
  subject?: string | undefined;
  seed?: number | undefined;
}

export interface TestChoice {
  task: LabOutline;
  /** False if the user has met the task in the last two weeks. A test of it can still prove its skills. */
  isEvidence: boolean;
  /** The user has asked for a particular task that they have just seen. */
  isPractice: boolean;
  /** Set if the test is on today's list. */
  item?: PlanItem;
}

export const listTestSubjects = ({ skills, sources }: StudyModel): string[] => [
  ...skills.keys(),
  ...generatedTasksOf(sources).families.map(({ id }) => id),
  ...new Set([...skills.values()].map(({ domain }) => domain)),
];

function findRequestedTest(model: StudyModel, { subject, seed }: TestRequest): TaskOutline | undefined {
  if (subject === undefined) {
    const [lacking] = seed === undefined ? listLackingDomains(model) : [];
    const skills = seed === undefined ? rankSkillsForTest(model) : shuffleSkills(model, seed);
    return (lacking && findTestInDomain(model, lacking)) ?? findTestAmong(model, skills, { seed })?.task;
  }
  if (isDomain(subject)) return findTestInDomain(model, subject, { seed });
  return findTest(model, model.skills.has(subject) ? { skill: subject, seed } : { family: subject, seed });
}

/** Without a subject or a seed, it is the first test on today's list. Undefined if nothing tests the subject. */
export function chooseTest(model: StudyModel, request: TestRequest): TestChoice | undefined {
  const { subject, seed } = request;
  const outline = subject === undefined ? undefined : model.findOutline(subject);
  const named = outline && isDrawn(outline) ? outline : undefined;
  const item =
    named || (subject ?? seed) === undefined
      ? buildStudyPlan(model).items.find(
          (one) =>
            one.kind === 'test' &&
            isPending(one) &&
            one.id === (subject ?? one.id) &&
            one.id !== model.progress.opened?.lab,
        )
      : undefined;
  const task = item ? model.findOutline(item.id) : (named ?? findRequestedTest(model, request));
  if (!task) return undefined;
  const isEvidence = !model.history.isRecent(task, model.now) && task.id !== model.progress.opened?.lab;
  return { task, isEvidence, isPractice: !isEvidence && !item && (named ?? seed) !== undefined, ...(item && { item }) };
}
