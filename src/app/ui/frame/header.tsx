// The first row: the app's sections, or the kind and title of the current work.
import { Box, Spacer, Text } from 'ink';
import { useEffect, useReducer } from 'react';
import type { App } from '../context.ts';
import { styleIfPlain } from '../text/theme.ts';
import { alignLeftRight, widthOf } from '../text/width.ts';
import type { Action } from './actions.ts';
import { useApp } from './hooks.ts';
import { Region } from './layout.tsx';
import { isWide } from './panel.tsx';
import { type SectionName, sections } from './sections.ts';
import { Line } from './text.tsx';

export interface HeaderProps {
  /** Shows the sections, with this one selected, instead of a label and a title. */
  readonly section?: SectionName | undefined;
  /** The kind of work, such as LAB. */
  label?: string | undefined;
  /** Whether the work counts toward the estimate, which makes the label inverse. */
  isGraded?: boolean | undefined;
  title?: string | undefined;
  /** Shown at the right end, before the clock of an exam in progress. A string without styles is dim. */
  note?: string | undefined;
  /** Replaces `note`, and is called again every second, without rendering the rest of the screen. */
  readTimer?: (() => string) | undefined;
}

const appName = 'cka-lab';

export function listSectionActions(app: App, current: SectionName): Action[] {
  // In the sandbox, the same keys switch terminals, so there would be no way back.
  const cycle: SectionName[] = sections.filter((section) => section !== 'sandbox');
  const step = (offset: number): void =>
    app.openSection(cycle.at((cycle.indexOf(current) + offset) % cycle.length) ?? current);
  return [
    ...sections.map((section, index) => ({
      name: `sections.${section}`,
      digit: index + 1,
      run: () => app.openSection(section),
    })),
    { name: 'sections.previous', keys: ['shift-left'], isShortcut: true, run: () => step(-1) },
    { name: 'sections.next', keys: ['shift-right'], isShortcut: true, run: () => step(1) },
  ];
}

/** To make room for the exam clock, the note is dropped first, then the app's name, then the other sections' names. */
function SectionTabs({ current, note }: { current: SectionName; note: string }) {
  const app = useApp();
  const { theme, exam } = app;
  const gap = isWide(app.size) ? 4 : 2;
  const formatTabs = (isShort: boolean): string[] =>
    sections.map((section, index) => {
      const digit = String(index + 1);
      const name = app.translate(`actions.sections.${section}.label`);
      if (section === current) return `${theme.quiet(digit)} ${theme.link(theme.strong(name))}`;
      return theme.quiet(isShort ? digit : `${digit} ${name}`);
    });
  const fits = (...parts: string[]): boolean =>
    widthOf(parts.filter(Boolean).join(' '.repeat(gap))) <= app.size.columns - 2;
  const tabs = formatTabs(!fits(...formatTabs(false), exam.text));
  const name = theme.selected(appName.padEnd(appName.length + 4 - gap));
  const right = fits(name, ...tabs, note, exam.text) ? [note, exam.text] : [exam.text];
  return (
    <Box paddingX={1} height={1}>
      <Box columnGap={gap} flexShrink={0}>
        {fits(name, ...tabs, exam.text) && <Text>{name}</Text>}
        {sections.map((section, index) => (
          <Region key={section} onClick={() => app.openSection(section)}>
            <Text>{tabs[index]}</Text>
          </Region>
        ))}
      </Box>
      <Spacer />
      <Text wrap="truncate">{right.filter(Boolean).join('  ')}</Text>
    </Box>
  );
}

function useRenderEverySecond(isOn: boolean): void {
  const [, render] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    const timer = isOn ? setInterval(render, 1000) : undefined;
    return () => clearInterval(timer);
  }, [isOn]);
}

export function Header({ section, label, isGraded, title = '', note = '', readTimer }: HeaderProps) {
  useRenderEverySecond(readTimer !== undefined);
  const { theme, size, exam } = useApp();
  const styledNote = styleIfPlain(readTimer?.() ?? note, theme.quiet);
  if (section) return <SectionTabs current={section} note={styledNote} />;

  const kind = label && (isGraded ? theme.inverse(theme.strong(` ${label} `)) : theme.selected(label));
  const left = [kind, styleIfPlain(title, theme.strong)].filter(Boolean).join('  ');
  const right = [styledNote, exam.text].filter(Boolean).join('  ');
  return <Line marginLeft={1}>{alignLeftRight(left, right, size.columns - 2)}</Line>;
}
