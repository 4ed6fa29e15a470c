// Renders the built-in editor.
import type { App } from '../../context.ts';
import { Rows } from '../../frame/rows.tsx';
import { fitToWidth } from '../../text/width.ts';
import type { EditState } from './state.ts';

interface EditProps {
  app: App;
  edit: EditState;
  title?: string;
}

export function EditView({ app, edit, title = `${edit.name}${edit.isChanged ? ' (modified)' : ''}` }: EditProps) {
  const { size, theme } = app;
  const height = size.rows - 2;
  const lines = edit.visible(size.columns - 1, height);
  app.cursor = edit.isConfirming ? undefined : { x: edit.x - edit.left, y: 1 + edit.y - edit.first };
  return (
    <Rows
      height={size.rows}
      rows={[
        app.header(title, `line ${edit.y + 1} of ${edit.lines.length}, column ${edit.x + 1}`),
        ...lines,
        ...Array<string>(Math.max(0, height - lines.length)).fill(theme.quiet('~')),
        edit.isConfirming
          ? theme.warning(fitToWidth(` ${app.translate('app.saveChanges')}`, size.columns))
          : app.footer(),
      ]}
    />
  );
}
