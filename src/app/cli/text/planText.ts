// Formats the study plan as text and as JSON. The JSON fields are a public interface (docs/scripting.md).
import {
  type ExamWork,
  finalCheckItem,
  findAdvisedMinutes,
  findExamMinutes,
  type Gain,
  isDayEnding,
  isPending,
  isRequired,
  nameExam,
  type PlanItem,
  type StudyPlan,
  targetOf,
} from '#practice/progress/study/index.ts';
import { formatUserMessage, substituteInvocation } from '../../system/invocation.ts';
import { renderGainRows } from '../../ui/text/gains.ts';
import { renderMark } from '../../ui/text/glyphs.ts';
import { formatCount } from '../../ui/text/inlineText.ts';
import { outcomeMarkOf } from '../../ui/text/planItem.ts';
import { renderSection } from '../../ui/text/textStyle.ts';
import { alignLeftRight } from '../../ui/text/width.ts';
import { wrapSpans } from '../../ui/text/wrap.ts';
import { toJson } from './json.ts';
import { inEnglish, type OutputStyle } from './outputStyle.ts';

const kinds: Readonly<Record<PlanItem['kind'], { label: string; command: string }>> = {
  tutorial: { label: 'Tutorial', command: 'tutorial' },
  drill: { label: 'Drills', command: 'drill' },
  lab: { label: 'Lab', command: 'start' },
  incident: { label: 'Lab', command: 'start' },
  test: { label: 'Test', command: 'test' },
  exam: { label: 'Exam', command: 'exam start' },
  page: { label: 'Docs', command: 'docs' },
};

export const formatRepairCommand = ({ exam, continues }: Partial<ExamWork>): string =>
  `cka-lab exam repair${exam === undefined ? '' : ` ${exam}`} --task ${continues}`;

export function planItemCommand(item: Pick<PlanItem, 'kind' | 'id' | 'minutes' | 'cause'>): string {
  const { kind, id, cause } = item;
  if (cause.continues) return formatRepairCommand(cause);

  const minutes = findExamMinutes(item);
  return `cka-lab ${id === finalCheckItem.id ? 'start' : kinds[kind].command} ${id}${minutes ? ` --minutes ${minutes}` : ''}`;
}

export const planJson = ({ next, items, minutesLeft: _, skills: __, ...plan }: StudyPlan): string =>
  toJson({
    ...plan,
    items: items.map((item) => ({
      ...item,
      domain: item.domain ?? null,
      done: !isPending(item),
      command: planItemCommand(item),
    })),
    next: next ? { lab: next.lab.id, why: next.why } : null,
  });

const formatTime = (minutes: number): string =>
  minutes < 120 ? formatCount(minutes, 'minute') : `${Math.round(minutes / 6) / 10} hours`;

function describeGoal({ examDate, daysLeft, minutes }: StudyPlan): string {
  const daily = `You practice ${minutes} minutes a day.`;
  if (daysLeft === null) return `${daily} Run \`cka-lab plan YYYY-MM-DD\` to set your exam date.`;
  const when = daysLeft === 0 ? 'today' : daysLeft === 1 ? 'tomorrow' : `in ${daysLeft} days`;
  return `Your exam is ${when}, on ${examDate}. ${daily}`;
}

const describeSkills = ({ skills: { tried, total } }: StudyPlan): string =>
  tried === total ? 'You have tried every skill.' : `You have not tried ${total - tried} of the ${total} skills.`;

function describeTime(plan: StudyPlan): string[] {
  if (!plan.time || plan.daysLeft === 0) return [];

  const { enough, labs, needed, available } = plan.time;
  if (needed === 0) return ['You have finished the core path. The remaining time is for tests and repetition.'];
  if (enough)
    return [
      `There is enough time. The rest of the core path (${formatCount(labs, 'lab')}) takes about ${formatTime(needed)} with repetition and tests, and you have ${formatTime(available)} apart from mock exams.`,
    ];

  const minutes = findAdvisedMinutes(plan);
  return [
    'Time is short, so the plan cannot include everything.',
    ...(minutes
      ? [`That would take ${minutes} minutes a day. Run \`cka-lab plan --minutes ${minutes}\` to set that.`]
      : []),
  ];
}

const itemIndent = ' '.repeat(14);

function formatItem(item: PlanItem, number: number, { theme, width }: OutputStyle): string[] {
  const mark = isPending(item) ? `${number}.`.padStart(3) : `  ${renderMark(outcomeMarkOf(item) ?? 'none', theme)}`;
  const name = `${mark} ${(item.isRetest ? 'Retest' : kinds[item.kind].label).padEnd(10)}${theme.strong(item.kind === 'exam' ? nameExam(item) : item.title)}`;
  const heading = alignLeftRight(
    name,
    ` ${item.optional && isPending(item) ? 'optional, ' : ''}${targetOf(item)} min`,
    Math.min(width, 80),
  );
  const command = substituteInvocation(`\`${planItemCommand(item)}\``).slice(1, -1);
  const why = wrapSpans([{ text: item.why }], width - itemIndent.length).map(theme.quiet);
  const details = isPending(item) ? [...why, theme.code(command)] : item.why === '' ? [] : why;
  return [heading, ...details.map((line) => itemIndent + line)];
}

function formatGains(gains: readonly Gain[], output: OutputStyle): string[] {
  const style = inEnglish({ ...output, width: output.width - 2 });
  const rows = renderGainRows(gains, style).map((row) => `  ${row}`);
  return renderSection(style.translations.format('gains.title'), rows, style);
}

/** `listGains` returns today's gains, and is called only at the end of the day. */
export function formatPlan(plan: StudyPlan, style: OutputStyle, listGains: () => readonly Gain[] = () => []): string {
  const { theme, width } = style;
  const { items, mockExams } = plan;
  const wrap = (text: string): string => formatUserMessage(text, width);
  const pending = items.filter(isPending);
  const required = items.filter(isRequired);
  const hasUnsolved = items.some(({ cause }) => cause.kind === 'unsolved' || cause.kind === 'in-progress');
  const ending = hasUnsolved ? 'nothing else is planned' : 'all done';
  const isLonger = pending.some((item) => item.kind === 'exam' && item.minutes > plan.minutes);
  const lines = [
    wrap(describeGoal(plan)),
    wrap([describeSkills(plan), ...describeTime(plan)].join(' ')),
    '',
    theme.strong(
      `Today, ${plan.today}: ${required.length === 0 ? ending : `${formatCount(plan.minutesLeft, 'minute')} to go`}`,
    ),
    ...items.flatMap((item) => formatItem(item, pending.indexOf(item) + 1, style)),
    ...(isLonger ? [wrap('The exam is longer than your daily time, so set aside extra time for it.')] : []),
    ...(required.length === 0 || isDayEnding(plan) ? formatGains(listGains(), style) : []),
    ...(mockExams.length > 0
      ? ['', theme.strong('Mock exams'), ...mockExams.map((exam) => `  ${exam.date}  ${nameExam(exam)}`)]
      : []),
  ];
  return `${lines.join('\n')}\n`;
}
