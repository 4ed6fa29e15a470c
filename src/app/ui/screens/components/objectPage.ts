// The page that shows how a step changed its object, and the full object at that revision.
import type { Translations } from '#practice/i18n/index.ts';
import { diffTraceStep, type TraceStep } from '#practice/live/trace/index.ts';
import type { PagerPage } from '../../context.ts';
import { renderCodeLines } from '../../text/code.ts';
import { hangIndent, wrapText } from '../../text/textStyle.ts';
import type { Theme } from '../../text/theme.ts';
import { truncateToWidth } from '../../text/width.ts';
import { wrapSpans } from '../../text/wrap.ts';

export function objectPage(step: TraceStep, translations: Translations, theme: Theme): PagerPage {
  const { change, resource, revision, key } = step;
  const { changes, whole } = diffTraceStep(step);
  const about = { ADDED: 'created', MODIFIED: 'changed', DELETED: 'removed' }[change.type];
  const renderChange = (line: string, width: number): string[] =>
    hangIndent(line.slice(0, 2), wrapText(line.slice(2), width - 2)).map(
      line.startsWith('+') ? theme.success : theme.failure,
    );
  return {
    title: translations.format('parts.object.title', {
      kind: resource.singular || resource.resource,
      name: change.object.metadata.name,
      revision,
    }),
    lines: (width) => [
      theme.quiet(truncateToWidth(key, width)),
      '',
      ...wrapSpans([{ text: translations.format(`parts.object.${about}`), style: theme.strong }], width),
      ...changes.flatMap((line) => renderChange(line, width)),
      ...(changes.length > 0 ? ['', theme.strong(translations.format('parts.object.whole'))] : []),
      ...renderCodeLines(whole, width, theme, 'yaml'),
    ],
  };
}
