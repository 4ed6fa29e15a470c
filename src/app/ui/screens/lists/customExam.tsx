// The custom exam screen: selects domains, skills, previously failed labs and the time limit.
import { useMemo, useState } from 'react';
import { type ExamDomain, topicExamId } from '#practice/labs/index.ts';
import { type ExamSelection, SessionError } from '#practice/session/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import type { ListRow } from '../../frame/list.tsx';
import { ListScreen } from '../../frame/listScreen.tsx';
import { formatDomainTitle, formatSkillTitle } from '../../text/titles.ts';
import { startExam } from '../exam/actions.ts';
import { formatPracticeMode, practiceModeAction } from './actions.ts';

/** A domain, or one of its skills. */
interface TopicItem {
  title: string;
  domain: ExamDomain;
  skill?: string;
}

/** The increment of the time limit, in minutes. */
const minutesStep = 15;

const checkbox = (all: boolean, some = false): string => (all ? '[x]' : some ? '[-]' : '[ ]');

interface CustomExamOptions {
  /** A selected domain stands for all of its skills. */
  topics: readonly TopicItem[];
  failed: boolean;
  minutes?: number;
}

function listTopics({ session, deps: { translations } }: App): TopicItem[] {
  const readiness = session.progress.readiness();
  return readiness.domains.flatMap(({ domain }): TopicItem[] => [
    {
      title: formatDomainTitle(translations, domain),
      domain,
    },
    ...readiness.skills
      .filter((skill) => skill.domain === domain)
      .map((skill) => ({
        title: formatSkillTitle(translations, skill),
        domain,
        skill: skill.id,
      })),
  ]);
}

const isChecked = (topic: TopicItem, { topics }: CustomExamOptions): boolean =>
  topics.some((one) => one === topic || (!one.skill && one.domain === topic.domain));

function toggleItem(
  options: CustomExamOptions,
  item: TopicItem | 'failed',
  all: readonly TopicItem[],
): CustomExamOptions {
  if (item === 'failed') return { ...options, failed: !options.failed };
  const others = options.topics.filter(({ domain }) => domain !== item.domain);
  const siblings = all.filter(
    (one) => item.skill && one.skill && one.domain === item.domain && one !== item && isChecked(one, options),
  );
  return { ...options, topics: [...others, ...siblings, ...(isChecked(item, options) ? [] : [item])] };
}

function topicRow(item: TopicItem, options: CustomExamOptions): ListRow<TopicItem> {
  const some = !item.skill && options.topics.some(({ domain }) => domain === item.domain);
  const text = `${item.skill ? '    ' : ''}${checkbox(isChecked(item, options), some)} ${item.title}`;
  return { cells: [text], item };
}

/** Describes the exam for the options. `minutes` is set only if an exam can be drawn. */
function previewExam(app: App, { topics, ...options }: CustomExamOptions, seed: number) {
  const selection: ExamSelection = {
    domain: topics.flatMap(({ domain, skill }) => (skill ? [] : [domain])),
    skill: topics.flatMap(({ skill }) => skill ?? []),
    preferUnseen: true,
    ...options,
  };
  const id = topics.length > 0 && !options.failed ? topicExamId : 'random';
  try {
    const { tasks, minutes, notes } = app.session.exam.drawn(id, seed, selection);
    const name = notes.length > 0 && minutes < (options.minutes ?? 0) ? 'shortened' : 'size';
    return {
      id,
      selection,
      description: app.translate(`exam.custom.${name}`, { count: tasks.length, minutes }),
      minutes,
    };
  } catch (error) {
    if (!(error instanceof SessionError)) throw error;
    return {
      id,
      selection,
      description: app.translate(options.failed ? 'exam.custom.noFailedLabs' : 'exam.custom.noLabs'),
    };
  }
}

function CustomExam({ topics, seed }: { topics: readonly TopicItem[]; seed: number }) {
  const app = useApp();
  const [options, setOptions] = useState<CustomExamOptions>({ topics: [], failed: false });
  const [practice, setPractice] = useState(false);
  const { id, selection, description, minutes } = useMemo(() => previewExam(app, options, seed), [app, options, seed]);
  const start = (): void =>
    minutes === undefined
      ? app.showMessage(description)
      : startExam(app, id, minutes, { ...selection, seed, practice });
  const addSteps = (steps: number): void => {
    if (minutes !== undefined)
      setOptions({ ...options, minutes: Math.max(1, Math.round(minutes / minutesStep) + steps) * minutesStep });
  };
  const actions = (selected: TopicItem | 'failed' = 'failed'): Action[] => [
    { name: 'exam.topic', keys: [' '], priority: 9, run: () => setOptions(toggleItem(options, selected, topics)) },
    { name: 'exam.longer', key: 'more', priority: 5, run: () => addSteps(1) },
    { name: 'exam.shorter', key: 'less', priority: 5, run: () => addSteps(-1) },
    practiceModeAction(() => setPractice(!practice)),
    backAction(() => app.navigate('exams')),
  ];
  const rows: ListRow<TopicItem | 'failed'>[] = [
    { cells: [`${checkbox(options.failed)} ${app.translate('exam.failedOnly')}`], item: 'failed' },
    ...topics.map((topic) => topicRow(topic, options)),
  ];
  return (
    <ListScreen
      section="exams"
      title={app.translate('exam.list.custom')}
      note={formatPracticeMode(app, practice)}
      columns={['fill']}
      rows={rows}
      onOpen={start}
      openName="start"
      actions={actions}
      describe={() => `${description}\n${app.translate('exam.customIntro')}`}
    />
  );
}

export function customExamScreen(app: App): AppScreen {
  const topics = listTopics(app);
  const seed = app.deps.now() % 1_000_000;
  return { view: () => <CustomExam topics={topics} seed={seed} /> };
}
