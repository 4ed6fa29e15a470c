// The slips that recur, and the page of one: the user's own examples, the habit that prevents it, and its practice.

import { printable } from '#lib/formats/printable.ts';
import { formatDay, type RecurringSlip } from '#practice/progress/study/index.ts';
import type { ProgressSnapshot } from '#practice/session/index.ts';
import type { App } from '../../context.ts';
import { enterAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { List } from '../../frame/list.tsx';
import { Panel } from '../../frame/panel.tsx';
import { formatMonthDay, formatWeekday } from '../../text/dates.ts';
import { renderText } from '../../text/diagnosis.ts';
import { renderCommandPair } from '../../text/drillCommands.ts';
import { translateRoundTitle } from '../../text/drillFeedback.ts';
import { describeSlip, formatSlipCommand, formatSlipText, summarizeSlip } from '../../text/slips.ts';
import { type TextStyle, wrapText } from '../../text/textStyle.ts';
import { formatDrillTitle, formatTaskTitle } from '../../text/titles.ts';
import { alignLeftRight, fitToWidth, truncateToWidth, widthOf } from '../../text/width.ts';
import { openPlanItem } from './today.ts';

const maxExamples = 4;

function formatAnswerDay(day: number, today: number, { translations }: TextStyle): string {
  if (day >= today) return translations.format('slips.today');
  return today - day < 7 ? formatWeekday(day, translations) : formatMonthDay(formatDay(day), translations);
}

function renderExample(snapshot: ProgressSnapshot, slip: RecurringSlip, index: number, style: TextStyle): string[] {
  const { theme, translations, width } = style;
  const example = slip.examples[index];
  if (!example) return [];

  const { answer, points } = example;
  const { day, title } = snapshot.describeAnswer(answer);
  const name =
    answer.round?.name === 'sprint'
      ? translateRoundTitle({ name: answer.round.name, title: translations.format('slips.sprint') }, translations)
      : (answer.kind === 'drill' ? formatDrillTitle : formatTaskTitle)(translations, { id: answer.lab, title });
  const cost = points > 0 ? theme.quiet(translations.format('slips.points', { count: points })) : '';
  const command = formatSlipCommand({ examples: [example] });
  const sentence = describeSlip({ ...example, kind: slip.kind }, translations);
  const [first = '', ...rest] = wrapText(command, width - 2);
  const details = [
    ...[first, truncateToWidth(rest.join(' '), width - 2)].filter(Boolean),
    ...renderText(sentence, { ...style, width: width - 2 }).map(theme.quiet),
  ];
  const heading = theme.strong(`${formatAnswerDay(day, snapshot.today, style)}, ${printable(name)}`);
  const pair = command && example.correction && renderCommandPair(command, example.correction, style);
  return [alignLeftRight(heading, cost, width), ...(pair || details.map((line) => `  ${line}`))];
}

export function showSlip(app: App, snapshot: ProgressSnapshot, slip: RecurringSlip): void {
  const { translations } = app.deps;
  const { kind, count, answers, examples } = slip;
  const practice = (): void => {
    app.closePage();
    openPlanItem(app, snapshot.findSlipPractice(slip));
  };
  app.read({
    title: formatSlipText(translations, kind, 'title'),
    note: app.translate('slips.share', { count, answers }),
    lines(width) {
      const style = app.textStyle(width);
      const shown = examples.slice(0, maxExamples).flatMap((_, index) => renderExample(snapshot, slip, index, style));
      return ['', ...shown, '', ...renderText(formatSlipText(translations, kind, 'habit'), style)];
    },
    actions: () => [enterAction(practice, 'practiceSlip')],
  });
}

interface SlipPanelProps {
  slips: readonly RecurringSlip[];
  /** Undefined while the list of the day has the selection. */
  selected: RecurringSlip | undefined;
  onSelect(slip: RecurringSlip): void;
  /** From the day before the exam, the habits replace the mistakes. */
  showsHabits: boolean;
  /** The blank rows below the title line. */
  gap: number;
}

export function SlipPanel({ slips, selected, onSelect, showsHabits, gap }: SlipPanelProps) {
  const app = useApp();
  const { translations } = app.deps;
  const titleOf = ({ kind }: RecurringSlip): string => formatSlipText(translations, kind, 'title');
  const titleWidth = Math.max(...slips.map((slip) => widthOf(titleOf(slip))));
  const rows = slips.map((item) => {
    const title = fitToWidth(titleOf(item), titleWidth);
    const habit = formatSlipText(translations, item.kind, 'habit').replaceAll('`', '');
    return {
      item,
      cells: [
        item === selected ? app.theme.selected(title) : app.theme.warning(title),
        showsHabits ? '' : app.translate('slips.times', { count: item.count }),
        showsHabits ? habit : summarizeSlip(item, translations),
      ],
    };
  });
  const isFocused = selected !== undefined;
  return (
    <Panel title={app.translate('slips.title')} isFocused={isFocused} gaps={[1, gap]}>
      <List
        rows={rows}
        selected={selected}
        onSelect={onSelect}
        isFocused={isFocused}
        columns={['left', 'right', 'fill']}
        height={rows.length}
        isContinued
      />
    </Panel>
  );
}
