// The two panels that take the keyboard: the Ctrl-G menu, which lists the screen's actions by letter, and a question.
import { Box } from 'ink';
import type { ReactNode } from 'react';
import type { App, PendingQuestion } from '../context.ts';
import { breakLink } from '../text/task.ts';
import { hangIndent, wrapText } from '../text/textStyle.ts';
import { fitToWidth, widthOf } from '../text/width.ts';
import { type Action, actionLabel, letterOf, spellArrows } from './actions.ts';
import { useApp } from './hooks.ts';
import { Column, Region, useColumnWidth } from './layout.tsx';
import { Panel, panelRows } from './panel.tsx';
import { Line, Lines } from './text.tsx';

const maxColumns = 5;
const columnGap = 3;

/** Splits the menu into the most columns that fit. If it is then taller than the window, labels are truncated. */
function layOutMenu(app: App, width: number): { action: Action; text: string }[][] {
  const { theme, input, deps, size } = app;
  const listed = (input.menu ?? []).flatMap((action) => {
    const key = action.menuLabel ?? letterOf(action);
    return key === undefined || action.isUnlisted ? [] : [{ action, key: theme.isAscii ? spellArrows(key) : key }];
  });
  const keyWidth = Math.max(...listed.map(({ key }) => widthOf(key)));
  const entries = listed.map(({ action, key }) => ({
    action,
    text: `${theme.selected(fitToWidth(key, keyWidth))}  ${actionLabel(action, deps.translations)}`,
  }));
  const split = (height: number) =>
    Array.from({ length: Math.ceil(entries.length / height) }, (_, x) => entries.slice(x * height, (x + 1) * height));
  const fits = (height: number): boolean =>
    split(height).reduce((sum, column) => sum + columnGap + Math.max(...column.map(({ text }) => widthOf(text))), 0) <=
    width - 2;
  const maxHeight = size.rows - 2 - panelRows;
  let height = Math.max(1, Math.ceil(entries.length / maxColumns));
  while (height < maxHeight && !fits(height)) height += 1;
  return split(Math.min(height, maxHeight));
}

/** Returns the rows of the open menu in a panel with this inner width. */
export const menuRows = (app: App, width: number): number => layOutMenu(app, width)[0]?.length ?? 0;

function MenuEntries() {
  const app = useApp();
  return (
    <Box flexShrink={0} paddingLeft={2} columnGap={columnGap}>
      {layOutMenu(app, useColumnWidth()).map((column) => (
        <Box key={column[0]?.text} flexDirection="column" flexGrow={1}>
          {column.map(({ action, text }) => (
            <Region key={text} onMenuClick={action.run}>
              <Line>{text}</Line>
            </Region>
          ))}
        </Box>
      ))}
    </Box>
  );
}

export function MenuPanel(props: { height?: number; isBoxed?: boolean }) {
  const app = useApp();
  // The Korean input method holds a letter until the next key.
  const note = app.deps.translations.language === 'ko' ? app.translate('app.inputMethod') : '';
  return (
    <Panel title={app.translate('app.menu')} note={note} {...props} isModal>
      <MenuEntries />
    </Panel>
  );
}

/** Covers the rows above the footer with a panel that has `rows` rows of content. */
function Overlay({ rows, children }: { rows: number; children: ReactNode }) {
  const { size } = useApp();
  const height = Math.min(size.rows - 1, rows + panelRows);
  return (
    <Box position="absolute" flexDirection="column" marginTop={size.rows - 1 - height}>
      {/* A Box is transparent, so these spaces cover the screen. */}
      <Lines position="absolute" width={size.columns} lines={Array<string>(height).fill(' '.repeat(size.columns))} />
      <Column width={size.columns - 2} marginLeft={1}>
        {children}
      </Column>
    </Box>
  );
}

const overlayWidth = ({ size }: App): number => size.columns - 2;

export function MenuOverlay() {
  const app = useApp();
  return (
    <Overlay rows={menuRows(app, overlayWidth(app))}>
      <MenuPanel />
    </Overlay>
  );
}

function renderQuestion(app: App, { text, labels }: PendingQuestion): string[] {
  const width = overlayWidth(app);
  const choices = (labels.choices?.items ?? []).flatMap((item, i) =>
    hangIndent(`${app.theme.strong(String(i + 1))}  `, breakLink(item, width - 3)),
  );
  return [...wrapText(text, width), ...(choices.length > 0 ? ['', ...choices] : []), ''];
}

/** The rows at the bottom of the body that a pending question covers. */
export const questionRows = (app: App): number =>
  app.input.question ? renderQuestion(app, app.input.question).length + panelRows : 0;

export function QuestionOverlay({ question }: { question: PendingQuestion }) {
  const app = useApp();
  const lines = renderQuestion(app, question);
  return (
    <Overlay rows={lines.length}>
      <Panel title={question.labels.title ?? app.translate('app.confirm')} isModal>
        <Lines lines={lines} />
      </Panel>
    </Overlay>
  );
}
