// The preview of the selected lab: next to the list in a wide window, and below it otherwise.
import type { Lab } from '#practice/session/labs/index.ts';
import type { App } from '../../context.ts';
import { useApp } from '../../frame/hooks.ts';
import { useColumnWidth } from '../../frame/layout.tsx';
import { Lines, Rule } from '../../frame/text.tsx';
import { renderMarkdown } from '../../text/markdown.ts';
import { wrapText } from '../../text/textStyle.ts';
import { formatDomainTitle } from '../../text/titles.ts';

interface PreviewProps {
  lab: Pick<Lab, 'id' | 'title' | 'domain' | 'task'> | undefined;
  height: number;
}

/** Wider text is hard to read. */
const maxPreviewWidth = 100;

const formatHiddenLines = (app: App, count: number): string =>
  count > 0 ? app.theme.quiet(app.translate('labs.moreLines', { count })) : '';

export function SidePreview({ lab, height }: PreviewProps) {
  const app = useApp();
  const { theme } = app;
  const width = Math.min(maxPreviewWidth, useColumnWidth());
  if (!lab) return null;
  const wrap = (text: string): string[] => wrapText(text, width);
  const lines = [
    ...wrap(lab.title).map((line) => theme.title(line)),
    ...[lab.id, ...wrap(formatDomainTitle(app.deps.translations, lab.domain))].map((line) => theme.quiet(line)),
    '',
    ...renderMarkdown(lab.task, width, theme),
  ];
  const hidden = formatHiddenLines(app, lines.length - height + 1);
  return <Lines lines={lines.length <= height ? lines : lines.with(height - 1, hidden)} height={height} />;
}

/** Headings and blank lines are left out to fit more of the task. */
export function BottomPreview({ lab, height }: PreviewProps) {
  const app = useApp();
  const task = lab?.task.replace(/^\*\*(Context|Task)\*\*$/gm, '') ?? '';
  const lines = renderMarkdown(task, useColumnWidth(), app.theme).filter(Boolean);
  return (
    <>
      <Rule left={lab?.id} right={formatHiddenLines(app, lines.length - height + 1)} />
      <Lines lines={lines} height={height - 1} />
    </>
  );
}
