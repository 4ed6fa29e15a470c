// The Live picture of a lab: the task's objects with what they own or select, updated live.
import { memo, useLayoutEffect, useState } from 'react';
import type { Lab } from '#practice/labs/index.ts';
import type { ObjectNode } from '#practice/live/dashboard/objects.ts';
import { printable } from '#practice/session/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { useColumnWidth } from '../../frame/layout.tsx';
import { Lines } from '../../frame/text.tsx';
import { renderMark } from '../../text/glyphs.ts';
import { extractTaskNames } from '../../text/markdown.ts';
import { type TextStyle, wrapText } from '../../text/textStyle.ts';
import { alignLeftRight, truncateToWidth, widthOf } from '../../text/width.ts';

function formatStatus({ status }: ObjectNode, { translations }: TextStyle): string {
  return typeof status === 'string' ? printable(status) : translations.format(`objects.${status.key}`, status.params);
}

/** The detail, such as an address, is left out if it does not fit. The status is then cut before the name is. */
function renderRow(name: string, { detail = '' }: ObjectNode, status: string, { theme, width }: TextStyle): string {
  const fits = widthOf(`${name}  ${detail} ${status}`) <= width;
  const shown = truncateToWidth(status, width - widthOf(name) - 1);
  return alignLeftRight(fits ? `${name}  ${theme.quiet(detail)}` : name, shown, width);
}

/** At most `limit` children are listed. */
function renderChildren(parent: ObjectNode, indent: string, limit: number, style: TextStyle): string[] {
  const { theme, translations } = style;
  const shown = parent.children.slice(0, parent.children.length > limit ? limit - 1 : limit);
  const count = parent.children.length - shown.length;
  const rows = shown.flatMap((node, index) => {
    const isLast = count === 0 && index === shown.length - 1;
    const name = printable(node.name);
    const start = theme.quiet(`${indent}${isLast ? '╰─' : '├─'} ${node.kind && `${node.kind} `}`);
    return [
      renderRow(start + name, node, formatStatus(node, style), style),
      ...renderChildren(node, indent + (isLast ? '   ' : '│  '), limit, style),
    ];
  });
  return count > 0 ? [...rows, theme.quiet(`${indent}╰─ ${translations.format('check.more', { count })}`)] : rows;
}

/** Lists fewer children until the trees fit. Only a root has a mark. */
export function renderObjects(roots: readonly ObjectNode[], height: number, style: TextStyle): string[] {
  const { theme, translations } = style;
  const renderRoot = (root: ObjectNode): string => {
    const mark = root.isHealthy === undefined ? '' : `${renderMark(root.isHealthy ? 'passed' : 'failed', theme)} `;
    const left = `${theme.quiet(root.kind)} ${theme.strong(printable(root.name))}`;
    return renderRow(left, root, mark + formatStatus(root, style), style);
  };
  for (let limit = height; limit > 0; limit--) {
    const lines = roots.flatMap((root) => ['', renderRoot(root), ...renderChildren(root, '', limit, style)]).slice(1);
    if (lines.length <= height) return lines;
  }
  const lines = roots.map(renderRoot);
  const count = lines.length - height + 1;
  return count > 1 ? [...lines.slice(0, height - 1), translations.format('check.more', { count })] : lines;
}

function ObjectRows({ lab, rows }: { lab: Pick<Lab, 'task' | 'namespace'> | undefined; rows: number }) {
  const { task, namespace } = lab ?? {};
  const app = useApp();
  const width = useColumnWidth();
  const [roots, setRoots] = useState<readonly ObjectNode[] | undefined>([]);
  useLayoutEffect(
    () =>
      app.deps.watchObjects({ names: task === undefined ? undefined : extractTaskNames(task), namespace }, setRoots),
    [app, task, namespace],
  );

  if (roots?.length) return <Lines lines={renderObjects(roots, rows, app.textStyle(width))} />;
  const empty = lab ? 'objects.none' : 'objects.noneOwn';
  return <Lines lines={wrapText(app.translate(roots ? empty : 'objects.unavailable'), width)} />;
}

/** Typing in the terminal neither reads the objects nor renders them again. */
export const TaskObjects = memo(ObjectRows);
