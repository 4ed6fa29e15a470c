// Why an item is in the plan, as a value that can be translated, and in English.
import { domains, type ExamDomain, parseIncidentId } from '../../labs/index.ts';
import { type SlipKind, slipDescriptions } from '../../labs/slips.ts';
import { buildTask, type StudySources } from './sources.ts';

interface SkillName {
  /** The skill's ID and its English title. */
  skill: string;
  title: string;
}

export const nameSkill = ({ id, title }: { id: string; title: string }): SkillName => ({ skill: id, title });

type PlanCause =
  /** `weight` is the domain's share of the exam. `strength` is in percent. */
  | { kind: 'new-lab' | 'first-test'; domain: ExamDomain; weight: number }
  | ({ kind: 'untested-skill'; domain: ExamDomain; weight: number } & SkillName)
  | ({ kind: 'weak-skill'; domain: ExamDomain; weight: number; strength: number } & SkillName)
  | { kind: 'missing-domain'; domain: ExamDomain }
  | ({ kind: 'missing-domain'; domain: ExamDomain } & SkillName)
  | { kind: 'failed-lab' | 'copied-lab' | 'due-lab' | 'skipped-task' | 'retest'; daysAgo: number }
  | ({ kind: 'practiced-skill' | 'due-skill' | 'unit-test'; daysAgo: number } & SkillName)
  | { kind: 'lost-points'; lost: number; weight: number }
  | ({ kind: 'new-subject' | 'unmet-topic' | 'offered-tutorial' | 'untaught-test' } & SkillName)
  | { kind: 'sprint-record'; record: number }
  | { kind: 'slip-habit'; slip: SlipKind }
  | { kind: 'tutorial'; summary: string }
  | { kind: 'early-review' | 'new-drills' | 'due-drills' | 'lookup-drill' | 'incident' | 'mock-exam' | 'placement' }
  | { kind: 'final-check' | 'exam-slips' | 'check-in' | 'exam-technique' | 'warm-up' | 'missed-drills' }
  | { kind: 'omitted-items'; count: number }
  /** Today's round of drills, of which too few are solved. */
  | { kind: 'unfinished-drills'; solved: number; needed: number }
  /** Today's results. `in-progress` is the open lab before it is solved, and `copied` a solve with the solution. */
  | { kind: 'done' | 'unsolved' | 'copied' | 'in-progress' | 'skipped' | 'abandoned' | 'withdrawn' }
  | { kind: 'lost-test'; points: number; isRepaired?: true }
  /** Today's last final check ended with a mistake in the answer. */
  | { kind: 'missed-mistake' };

const formatDaysAgo = (days: number): string => (days < 1 ? 'today' : days === 1 ? 'yesterday' : `${days} days ago`);

const fixedTexts = {
  'early-review': 'No lab on your topics so far is new or due. This one is due next.',
  'new-drills': 'Short, timed tasks build the speed that the exam requires.',
  'lookup-drill':
    'In the exam, you copy examples from kubernetes.io. If you are offline, open the drill and skip it at no cost.',
  'final-check': 'Verify a finished answer, as in the last minutes of the exam.',
  'exam-slips': 'Finished answers lost points in your last exam. Practice finding such mistakes.',
  'due-drills': 'These drills are due for review.',
  'missed-drills': 'You missed these drills last time.',
  incident: 'As in the exam, you have to find the cause without knowing the topic.',
  'mock-exam': 'Take it in one sitting. Exams count most toward your estimate.',
  'check-in': 'Your exam is near. Go through the checklist for the check-in.',
  'exam-technique': 'Learn how the remote desktop works, and when to use the exam simulator.',
  'warm-up': 'Your exam is today. Warm up with a few commands, and start nothing new.',
  placement: 'One short task in each domain shows where to start.',
  done: '',
  unsolved: 'Not solved.',
  copied: 'Solved with the solution. It returns tomorrow.',
  'in-progress': 'In progress.',
  'missed-mistake': 'The answer that you submitted had a mistake.',
  skipped: 'You skipped it at no cost.',
  withdrawn: 'You have withdrawn this result.',
  abandoned: 'You ended this exam at its start, so it does not count toward your estimate.',
};

function describeCause(cause: PlanExplanation['cause']): string {
  switch (cause.kind) {
    case 'new-lab':
      return 'You have not tried this lab yet.';
    case 'first-test':
      return 'This test shows whether you need a lab on its skill.';
    case 'sprint-record':
      return `A sprint builds the speed that the exam requires. Your record is ${cause.record}.`;
    case 'slip-habit':
      return `${slipDescriptions[cause.slip].title} is one of your slips. ${slipDescriptions[cause.slip].habit}`;
    case 'omitted-items':
      return `You left out ${cause.count} ${cause.count === 1 ? 'requirement' : 'requirements'}. Practice comparing an answer with its task.`;
    case 'untaught-test':
      return `This lab teaches what a test of "${cause.title}" needs.`;
    case 'untested-skill':
      return `This lab practices "${cause.title}".`;
    case 'weak-skill':
      return `The skill "${cause.title}" is at ${cause.strength}%.`;
    case 'missing-domain':
      return `Your estimate needs a test in ${domains[cause.domain]}.`;
    case 'failed-lab':
      return `You tried this task ${formatDaysAgo(cause.daysAgo)} but did not solve it on your own.`;
    case 'copied-lab':
      return `You solved this lab with the solution ${formatDaysAgo(cause.daysAgo)}. Now try it on your own.`;
    case 'practiced-skill':
      return `You practiced "${cause.title}" ${formatDaysAgo(cause.daysAgo)}. A test shows whether you can do it without help.`;
    case 'unit-test':
      return cause.isSkipped
        ? `You skipped a tutorial on "${cause.title}" ${formatDaysAgo(cause.daysAgo)}. A test shows whether you need it.`
        : `You finished a tutorial on "${cause.title}" ${formatDaysAgo(cause.daysAgo)}. A test shows what you have retained.`;
    case 'lost-test':
      return `You scored ${cause.points} of 100${cause.isRepaired ? ', and then repaired the task' : ''}.`;
    case 'due-lab':
      return `You solved this lab ${formatDaysAgo(cause.daysAgo)}, and it is due for review.`;
    case 'retest':
      return `You lost points on such a task ${formatDaysAgo(cause.daysAgo)}. This retest shows whether you can do it now.`;
    case 'new-subject':
      return `This task on "${cause.title}" is new to you. As in the exam, look up what you need.`;
    case 'unmet-topic':
      return `You have not met this part of "${cause.title}" yet. As in the exam, look up what you need.`;
    case 'skipped-task':
      return `You skipped this task ${formatDaysAgo(cause.daysAgo)}. Now you can solve it with hints.`;
    case 'offered-tutorial':
      return `If "${cause.title}" is new to you, this tutorial teaches it. You can leave it out.`;
    case 'due-skill':
      return `You solved a test of "${cause.title}" ${formatDaysAgo(cause.daysAgo)}, and it is due again.`;
    case 'lost-points':
      return `You lost ${cause.lost} of ${cause.weight} points on this task in your last exam.`;
    case 'unfinished-drills':
      return `Skipped drills do not count. You have solved ${cause.solved} of the ${cause.needed} that complete this item.`;
    case 'tutorial':
      return cause.summary;
    default:
      return fixedTexts[cause.kind];
  }
}

/** The task of an exam whose work a lab continues, and the number of that exam unless it is the latest. */
export interface ExamWork {
  continues: number;
  exam?: number;
}

export interface PlanExplanation {
  /**
   * With `hidesFault`, no text names the cause's skill, which would give the task's fault away. `isSkipped` is set for the
   * test of a tutorial that the user has tested out of.
   */
  cause: PlanCause & Partial<ExamWork> & { hidesFault?: true; isSkipped?: true };
  /** The cause in one line of English. */
  why: string;
}

export const explain = (cause: PlanExplanation['cause']): PlanExplanation => ({
  cause,
  why: describeCause(cause.hidesFault ? { kind: 'incident' } : cause),
});

/** Call for every task that is recommended. */
export function concealFault(sources: StudySources, id: string, { cause }: PlanExplanation): PlanExplanation {
  const hidesFault =
    'skill' in cause && (parseIncidentId(id) !== undefined || buildTask(sources, id)?.symptoms !== undefined);
  return explain({ ...cause, ...(hidesFault && { hidesFault }) });
}
