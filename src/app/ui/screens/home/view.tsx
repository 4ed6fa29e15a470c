// The sections of the home screen. Shorter windows show less detail.
import { Box, type BoxProps } from 'ink';
import type { ReactNode } from 'react';
import type { Readiness, StudyPlan } from '#practice/study/index.ts';
import { actionLabel } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { Region, useColumnWidth, Viewport } from '../../frame/layout.tsx';
import { firstVisibleRow } from '../../frame/scrollView.tsx';
import { Line, Lines, Paragraph, Rule, useTextStyle } from '../../frame/text.tsx';
import { renderTimeWarning } from '../../text/progress.ts';
import { renderDomainScore, renderEstimate, renderAdvice } from '../../text/readiness.ts';
import { alignLeftRight } from '../../text/width.ts';
import { formatRowLabel, type RowText } from './itemText.ts';
import type { HomeMenuItem } from './menu.ts';
import { isToDo } from './today.ts';

/** A row of the list or an item of the menu. */
export interface HomeEntry {
  /** Shown below the list while the entry is selected. */
  about: string;
  run(): void;
}

export type HomeRow = HomeEntry & RowText;

interface ChoiceProps {
  rows: readonly HomeRow[];
  selected: HomeEntry | undefined;
}

/** The window heights from which each detail is shown. */
const minRows = { reason: 16, readiness: 20, domains: 40 };

const indent = 2;

function Choice(props: RowText & { run(): void; isSelected: boolean; width: number }) {
  const { text, right = '', run, isSelected, width } = props;
  // One string instead of a `Row` of cells, because every node delays the first frame.
  const row = alignLeftRight(`${isSelected ? '>' : ' '} ${text}`, right, width);
  const { theme } = useApp();
  return (
    <Region onClick={run} width={width}>
      <Line>{isSelected ? theme.chosen(row) : row}</Line>
    </Region>
  );
}

const Section = ({
  title,
  note = '',
  children,
  ...box
}: BoxProps & { title: string; note?: string; children: ReactNode }) => (
  <Box flexDirection="column" flexShrink={0} {...box}>
    <Rule left={useApp().theme.strong(title)} right={note} />
    {children}
  </Box>
);

/** The only part of the screen that shrinks, and then scrolls. */
function Choices({ rows, selected }: ChoiceProps) {
  const entries: readonly HomeEntry[] = rows;
  const position = selected ? entries.indexOf(selected) : -1;
  return (
    <Box flexDirection="column" height={rows.length} minHeight={1}>
      <Viewport>
        {({ width, height }) => {
          const first = firstVisibleRow(rows.length, height, position < 0 ? rows.length : position);
          return rows
            .slice(first, first + height)
            .map((row) => <Choice key={rows.indexOf(row)} {...row} isSelected={row === selected} width={width} />);
        }}
      </Viewport>
    </Box>
  );
}

export function FirstQuestion(props: ChoiceProps) {
  const app = useApp();
  return (
    <>
      <Paragraph>{app.translate('home.intro', { version: app.deps.kubernetes })}</Paragraph>
      <Section title={app.translate('home.experience.question')} flexShrink={1}>
        <Choices {...props} />
      </Section>
    </>
  );
}

export function TodaySection({ plan: { items }, gap, ...choices }: ChoiceProps & { plan: StudyPlan; gap: number }) {
  const app = useApp();
  const toDo = items.filter(isToDo);
  const count = toDo.reduce((sum, { minutes }) => sum + minutes, 0);
  const note = app.translate(toDo.length === 0 ? 'home.allDone' : 'home.toGo', {
    count,
    done: items.length - toDo.length,
    total: items.length,
  });
  return (
    <Section title={app.translate('home.today')} note={note} flexShrink={1}>
      <Choices {...choices} />
      {app.size.rows >= minRows.reason && (
        <Paragraph indent={indent} minHeight={2} marginTop={gap}>
          {choices.selected?.about ?? ''}
        </Paragraph>
      )}
    </Section>
  );
}

export function ReadinessSection({ readiness, plan }: { readiness: Readiness; plan: StudyPlan }) {
  const app = useApp();
  const style = useTextStyle(indent);
  const [mockExam] = plan.mockExams;
  const note = readiness.expected === null ? '' : app.theme.quiet(app.translate('home.uncalibrated'));
  if (app.size.rows < minRows.readiness) return null;
  const isTall = app.size.rows >= minRows.domains;
  return (
    <Section title={app.translate('home.readiness')} note={note}>
      <Region marginLeft={indent} onClick={() => app.load('progress')}>
        <Lines lines={renderEstimate(readiness, style)} />
        <Lines lines={renderAdvice(readiness, style)} />
        <Lines lines={renderTimeWarning(plan, style)} />
        {isTall && mockExam && (
          <Line>
            {app.translate(mockExam.date === plan.today ? 'home.mockExamToday' : 'home.nextMockExam', {
              date: mockExam.date,
            })}
          </Line>
        )}
        {isTall && readiness.unseen.tasks > 0 && (
          <Box flexDirection="column" marginTop={1}>
            {readiness.domains.map((domain) => (
              <Box key={domain.domain}>
                <Line width={24}>{app.translate(`home.domains.${domain.domain}`)}</Line>
                <Line>{renderDomainScore(domain, style)}</Line>
              </Box>
            ))}
          </Box>
        )}
      </Region>
    </Section>
  );
}

const compactItemWidth = 15;

interface MainMenuProps {
  items: readonly HomeMenuItem[];
  selected: ChoiceProps['selected'];
  /** Shows only the labels, side by side. */
  isCompact: boolean;
}

export function MainMenu({ items, selected, isCompact }: MainMenuProps) {
  const app = useApp();
  const { theme } = app;
  const width = useColumnWidth();
  const formatItem = (item: HomeMenuItem): string => {
    const [letter, label] = [theme.key(item.letter), actionLabel(item, app.deps.translations)];
    return isCompact ? `${letter} ${label}` : formatRowLabel(app, letter, label) + item.about;
  };
  return (
    <Section title={app.translate('app.menu')}>
      <Box flexWrap="wrap" flexShrink={0}>
        {items.map((item) => (
          <Choice
            key={item.name}
            text={formatItem(item)}
            run={item.run}
            isSelected={item === selected}
            width={isCompact ? compactItemWidth : width}
          />
        ))}
      </Box>
    </Section>
  );
}
