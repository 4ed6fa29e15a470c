// The page that shows how a step changed its object, and the full object at that revision.
import type { Translations } from '#practice/i18n/index.ts';
import { diffTraceStep, type TraceStep } from '#practice/trace/index.ts';
import type { PagerPage } from '../../context.ts';
import type { Theme } from '../../text/theme.ts';
import { truncateToWidth } from '../../text/width.ts';
import { wrapSpans } from '../../text/wrap.ts';

export function objectPage(step: TraceStep, translations: Translations, theme: Theme): PagerPage {
  const { change, resource, revision, key } = step;
  const { changes, whole } = diffTraceStep(step);
  const about = { ADDED: 'created', MODIFIED: 'changed', DELETED: 'removed' }[change.type];
  const marked = (line: string): string =>
    line.startsWith('+') ? theme.success(line) : line.startsWith('-') ? theme.failure(line) : line;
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
      ...changes.map((line) => marked(truncateToWidth(line, width))),
      ...(changes.length > 0 ? ['', theme.strong(translations.format('parts.object.whole'))] : []),
      ...whole.map((line) => truncateToWidth(line, width)),
    ],
  };
}
