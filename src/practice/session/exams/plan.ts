// Plans an exam: either a bundled one, or one drawn at random from all labs or from the user's selection.

import { didYouMean } from '#lib/formats/editDistance.ts';
import { printable } from '#lib/formats/printable.ts';
import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import { fnv32, seededInt } from '#lib/sim/index.ts';
import { generatedExamDesign, hardExamDesign } from '../../families/examDesigns.ts';
import {
  domains,
  drawCustomExam,
  drawExam,
  type ExamDomain,
  type ExamPlan,
  findCompetencies,
  findTopics,
  generatedExamId,
  hardExam,
  type Lab,
  type Topic,
  timeLimitFor,
  topicExamId,
} from '../../labs/index.ts';
import { examDomains } from '../../labs/lab.ts';
import { failedLabs, listOfferedLabs } from '../../progress/index.ts';
import { placementTest, StudyModel } from '../../progress/study/index.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { findTopic, suggestTopic } from '../topics.ts';
import { planGeneratedExam } from './generated.ts';
import { withIncidentTasks } from './incidents.ts';
import { planTopicSet } from './topicSet.ts';
import { drawPlacementTest, keepUnseenByDomain, keepUnseenForSize } from './unseen.ts';

/** Filters and size for the `random` exam. By default it draws from all labs and is as long as the real exam. */
export interface ExamSelection {
  /** Domain IDs, such as `storage`. */
  domain?: readonly string[];
  /** Substrings of competency names, such as `rbac`. */
  competency?: readonly string[];
  /** Skill IDs, such as `helm`. */
  skill?: readonly string[];
  /** Only labs that lost points in their last attempt, largest loss first. */
  failed?: boolean;
  /** The time limit. */
  minutes?: number;
  tasks?: number;
  /** Prefer tasks that the user has not seen. The seed alone then no longer determines the exam. */
  preferUnseen?: boolean;
}

export interface PlannedExam extends ExamPlan {
  /** Set if its score is not comparable with that of a full exam, as for a custom selection or the hard exam. */
  part?: true;
  /** One line for each way in which the plan differs from the request. */
  notes: readonly string[];
}

/** Whether at least one option is set. */
const hasSelection = ({
  domain = [],
  competency = [],
  skill = [],
  failed = false,
  minutes,
  tasks,
}: ExamSelection): boolean =>
  domain.length + competency.length + skill.length > 0 || failed || minutes !== undefined || tasks !== undefined;

function requireDomain(store: SessionStore, name: string): ExamDomain {
  // As a topic, `services` is a skill.
  const domain = examDomains.find((id) => id.split('-').includes(name)) ?? findTopics(store, name)[0]?.domain;
  if (domain) return domain;
  throw new SessionError(
    `Unknown domain "${name}".${didYouMean(name, Object.keys(domains))} The domains are ${joinWithAnd(Object.keys(domains))}.`,
  );
}

function requireCompetencies(store: SessionStore, text: string, labs: readonly Lab[]): string[] {
  const names = findCompetencies(store, text, [...new Set(labs.map(({ competency }) => competency))]);
  if (names.length > 0) return names;
  throw new SessionError(`No competency matches "${text}". Run \`cka-lab progress --json\` to list the competencies.`);
}

function describeShortfall({ minutes, tasks }: ExamSelection, available: number, clock: number): string[] {
  if (tasks !== undefined && tasks > available)
    return [
      available === 1
        ? `You requested ${tasks} tasks, but only 1 lab matches your selection.`
        : `You requested ${tasks} tasks, but only ${available} labs match your selection.`,
    ];
  return minutes !== undefined && minutes > clock
    ? [`You requested ${minutes} minutes, but the matching labs fill only ${clock}.`]
    : [];
}

/** An exam task has no steps. A seed must draw the same labs before and after an exam has released its reserved ones. */
function listSingleTaskLabs(store: SessionStore, { preferUnseen, failed }: ExamSelection): Lab[] {
  const isSeeded = preferUnseen === false && !failed;
  const labs = isSeeded ? listOfferedLabs(store.labs(), store.exams(), { exams: [] }) : store.labs();
  return labs.filter(({ steps }) => !steps);
}

function planCustomExam(store: SessionStore, choice: ExamSelection, seed: number): PlannedExam {
  const { failed = false, minutes, tasks } = choice;
  if (tasks === 0) throw new SessionError('An exam must have at least one task.');

  const all = listSingleTaskLabs(store, choice);
  const own = (choice.domain ?? []).map((name) => requireDomain(store, name));
  const competencies = (choice.competency ?? []).flatMap((text) => requireCompetencies(store, text, all));
  const skills = store.skills().filter(({ id }) => choice.skill?.includes(id));
  const isSelected = (lab: Lab): boolean =>
    own.length + competencies.length + skills.length === 0 ||
    own.includes(lab.domain) ||
    competencies.includes(lab.competency) ||
    skills.some(({ id }) => lab.skills?.includes(id));
  const labs = (failed ? failedLabs(all, store.readProgress()) : all).filter(isSelected);
  const from = joinWithAnd([
    ...new Set([...own.map((domain) => domains[domain]), ...competencies, ...skills.map(({ title }) => title)]),
  ]);
  if (labs.length === 0)
    throw new SessionError(
      failed ? `You have no failed labs${from && ` in ${from}`} to retry.` : 'No labs are available for this exam.',
    );

  const pool = choice.preferUnseen && !failed ? keepUnseenForSize(new StudyModel(store), labs, seed, choice) : labs;
  const draw = (candidates: readonly Lab[]) => drawCustomExam(candidates, { minutes, tasks }, seed, fnv32, failed);
  const preferred = draw(pool);
  const drawn = preferred.tasks.length > 0 ? preferred : draw(labs);
  if (drawn.tasks.length === 0)
    throw new SessionError(
      `No matching lab fits in ${minutes} minutes. The shortest needs a time limit of ${Math.min(...labs.map((lab) => timeLimitFor([lab])))} minutes.`,
    );

  const what = [...(from ? [from] : []), ...(failed ? ['failed labs'] : [])].join(', ');
  const shortfall = describeShortfall(choice, labs.length, drawn.minutes);
  const [word] = [...(choice.competency ?? []), ...own];
  const hasSet = shortfall.length > 0 && !failed && word !== undefined && findTopics(store, word).length === 1;
  const argument = word?.includes(' ') ? JSON.stringify(word) : word;
  return {
    id: from ? topicExamId : 'random',
    title: `Custom exam${what && `: ${what}`}${choice.preferUnseen ? '' : ` (seed ${seed})`}`,
    pass: 66,
    ...drawn,
    part: true,
    notes: [...shortfall, ...(hasSet ? [`For new tasks on this topic, run \`cka-lab exam start ${argument}\`.`] : [])],
  };
}

function planRandomExam(store: SessionStore, { preferUnseen }: ExamSelection, seed: number): PlannedExam {
  const labs = listSingleTaskLabs(store, { preferUnseen });
  if (!preferUnseen) return { ...withIncidentTasks(store, drawExam(labs, seed, fnv32), seed), notes: [] };
  const model = new StudyModel(store);
  const plan = drawExam(keepUnseenByDomain(model, labs, seed), seed, fnv32);
  return { ...withIncidentTasks(store, plan, seed, model), title: 'Random exam', notes: [] };
}

function findFixedExam(
  store: SessionStore,
  id: string,
  seed: number,
  { preferUnseen }: ExamSelection,
): PlannedExam | undefined {
  if (id === placementTest.id)
    return { ...drawPlacementTest(new StudyModel(store), seed, preferUnseen), part: true, notes: [] };
  const plan = store.exams().find((one) => one.id === id);
  return plan && { ...plan, notes: [] };
}

/** Shuffles the tasks, so that a task's position does not reveal its domain. */
function mixTasks(plan: PlannedExam, seed: number): PlannedExam {
  const rank = (lab: string): number => seededInt(2 ** 31, 'task order', String(seed), lab);
  const tasks = plan.tasks.toSorted((a, b) => rank(a.lab) - rank(b.lab)).map((task, i) => ({ ...task, n: i + 1 }));
  return { ...plan, tasks };
}

/** In the app, the ID `topic` stands for the selected domains and skills. Any other unknown ID is the name of a topic. */
function requireTopic(store: SessionStore, id: string, choice: ExamSelection): Topic {
  const { domain = [], skill = [] } = choice;
  const skills = store.skills().filter((one) => domain.includes(one.domain) || skill.includes(one.id));
  if (id === topicExamId && skills.length > 0) {
    const whole = skill.length === 0 && domain.length === 1 ? skills[0]?.domain : undefined;
    return { skills, ...(whole && { domain: whole }) };
  }

  const topic = findTopic(store, id);
  const names = [...store.exams().map((exam) => exam.id), placementTest.id, generatedExamId, hardExam.id, 'random'];
  if (!topic)
    throw new SessionError(
      `Unknown exam or topic "${printable(id)}".${suggestTopic(store, id, names)} Run \`cka-lab exam list\` to list the exams.`,
    );
  const { minutes: _, tasks: __, ...filters } = choice;
  if (hasSelection(filters))
    throw new SessionError('An exam on a topic takes only --tasks, --minutes, --seed and --practice.');
  return topic;
}

/** `id` is an exam, or the name of a topic. */
export function planExam(store: SessionStore, id: string, seed: number, choice: ExamSelection): PlannedExam {
  if (id === generatedExamId) {
    const { minutes: _, ...filters } = choice;
    if (hasSelection(filters)) throw new SessionError('A generated exam takes only --seed, --minutes and --practice.');
    return mixTasks(planGeneratedExam(store, generatedExamDesign, seed, choice), seed);
  }
  if (id === hardExam.id) {
    if (hasSelection(choice)) throw new SessionError('The hard exam takes only --seed and --practice.');
    return mixTasks({ ...planGeneratedExam(store, hardExamDesign, seed, choice), part: true }, seed);
  }
  if (id === 'random') {
    const drawn = hasSelection(choice) ? planCustomExam(store, choice, seed) : planRandomExam(store, choice, seed);
    // Failed labs stay ordered by the points that were lost.
    return choice.failed ? drawn : mixTasks(drawn, seed);
  }
  const plan = findFixedExam(store, id, seed, choice);
  if (!plan) return mixTasks(planTopicSet(store, requireTopic(store, id, choice), seed, choice), seed);
  if (hasSelection(choice))
    throw new SessionError(
      `${plan.id} has fixed tasks and a fixed time limit. To customize an exam, run \`cka-lab exam start random\` with these options.`,
    );
  return plan;
}
