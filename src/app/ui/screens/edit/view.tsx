// The built-in editor's screen.
import { Box } from 'ink';
import { useLayoutEffect, useState } from 'react';
import type { EditorReference } from '../../../system/terminalWindow.ts';
import { docsAction, type InputScope } from '../../frame/actions.ts';
import { useApp, useKeys } from '../../frame/hooks.ts';
import { Region } from '../../frame/layout.tsx';
import { isWide, Panel } from '../../frame/panel.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { Line, Lines } from '../../frame/text.tsx';
import type { EditState } from './state.ts';

/** Returns the start of a range of this size, which moves only as far as needed to include the position. */
function useVisibleStart(position: number, size: number): number {
  const [previous, setPrevious] = useState(0);
  const start = Math.max(Math.min(previous, position), position - size + 1);
  if (start !== previous) setPrevious(start);
  return start;
}

interface EditorScreenProps extends InputScope {
  edit: EditState;
  title: string;
  /** Its task stays beside the text in a wide window. */
  reference?: EditorReference | undefined;
}

/** Shows the text and the cursor. The caller passes keys to `edit`. */
export function EditorScreen({ edit, title, reference, ...scope }: EditorScreenProps) {
  const app = useApp();
  const { size, theme } = app;
  const taskWidth = isWide(size) && reference?.task.length ? Math.min(reference.taskWidth, size.columns - 46) : 0;
  const notice = edit.requested && app.translate('editor.standIn', { name: edit.requested });
  const width = size.columns - 1 - (taskWidth && taskWidth + 2);
  const height = bodyHeight(size) - (notice ? 1 : 0);
  const { start = 0, end = 0 } = reference?.focus ?? {};

  // The title of the panel takes one row.
  const taskTop = Math.max(0, Math.min(start, end - (height - 1)));
  const top = useVisibleStart(edit.y, height);
  const left = useVisibleStart(edit.x, width);
  useLayoutEffect(() => {
    edit.pageHeight = height;
  }, [edit, height]);

  // A tab is shown as one space, so that the displayed cursor matches its position in the text.
  const lines = Array.from(
    { length: height },
    (_, y) => edit.lines[top + y]?.slice(left, left + width).replaceAll('\t', ' ') ?? theme.quiet('~'),
  );
  const question = <Line marginLeft={1}>{theme.strong(app.translate('app.saveChanges'))}</Line>;
  const note = app.translate('editor.position', { line: edit.y + 1, count: edit.lines.length, column: edit.x + 1 });
  return (
    <Screen
      margin={0}
      title={title}
      note={note}
      footer={edit.isConfirming ? question : undefined}
      acceptsText
      {...scope}
    >
      {notice && <Line marginLeft={1}>{theme.warning(notice)}</Line>}
      <Box>
        {taskWidth > 0 && (
          <Box marginX={1}>
            <Panel title={app.translate('work.notes.task')} width={taskWidth} height={height}>
              <Lines lines={reference?.task.slice(taskTop) ?? []} />
            </Panel>
          </Box>
        )}
        <Region cursor={edit.isConfirming ? undefined : { x: edit.x - left, y: edit.y - top }}>
          <Lines lines={lines} />
        </Region>
      </Box>
    </Screen>
  );
}

export function Editor({ edit }: { edit: EditState }) {
  const app = useApp();
  useKeys((key) => edit.press(key));
  return (
    <EditorScreen
      edit={edit}
      reference={edit.reference}
      title={edit.isChanged ? app.translate('editor.modified', { name: edit.name }) : edit.name}
      actions={[...edit.actions(), docsAction(() => app.docs.open())]}
      claims={() => edit.isConfirming}
    />
  );
}
