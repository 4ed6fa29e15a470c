// The Objects panel of a wide practice screen: the task's objects with what they own or select, updated live.
import { memo, useLayoutEffect, useState } from 'react';
import type { ObjectNode } from '#practice/dashboard/objects.ts';
import { type Lab, printable } from '#practice/session/index.ts';
import type { Action } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { useColumnWidth } from '../../frame/layout.tsx';
import { isWide, Panel, panelInset } from '../../frame/panel.tsx';
import { Lines } from '../../frame/text.tsx';
import { renderMark } from '../../text/glyphs.ts';
import { extractTaskNames } from '../../text/markdown.ts';
import { type TextStyle, wrapText } from '../../text/textStyle.ts';
import { alignLeftRight, widthOf } from '../../text/width.ts';

function formatStatus({ status }: ObjectNode, { translations }: TextStyle): string {
  return typeof status === 'string' ? printable(status) : translations.format(`objects.${status.key}`, status.params);
}

/** The detail, such as an address, is left out if it does not fit. */
function renderRow(name: string, { detail = '' }: ObjectNode, status: string, { theme, width }: TextStyle): string {
  const fits = widthOf(`${name}  ${detail} ${status}`) <= width;
  return alignLeftRight(fits ? `${name}  ${theme.quiet(detail)}` : name, status, width);
}

/** A Pod's name is shortened to what it adds to its owner's. At most `limit` children are listed. */
function renderChildren(parent: ObjectNode, indent: string, limit: number, style: TextStyle): string[] {
  const { theme, translations } = style;
  const shown = parent.children.slice(0, parent.children.length > limit ? limit - 1 : limit);
  const count = parent.children.length - shown.length;
  const rows = shown.flatMap((node, index) => {
    const isLast = count === 0 && index === shown.length - 1;
    const isGenerated = node.kind === 'Pod' && node.name.startsWith(`${parent.name}-`) && parent.name.length > 8;
    const name = printable(isGenerated ? `…${node.name.slice(parent.name.length)}` : node.name);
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

function ObjectRows({ task, namespace, rows }: { task: string; namespace: string | undefined; rows: number }) {
  const app = useApp();
  const width = useColumnWidth();
  const [roots, setRoots] = useState<readonly ObjectNode[] | undefined>([]);
  useLayoutEffect(
    () => app.deps.watchObjects({ names: extractTaskNames(task), namespace }, setRoots),
    [app, task, namespace],
  );
  if (roots?.length) return <Lines lines={renderObjects(roots, rows, app.textStyle(width))} />;
  return <Lines lines={wrapText(app.translate(roots ? 'objects.none' : 'objects.unavailable'), width)} />;
}

/** Typing in the terminal neither reads the objects nor renders them again. */
const MemoizedRows = memo(ObjectRows);

/** Returns the panel and the action that hides it. There is neither without a lab, or in a narrow window. */
export function useObjectsPanel(lab: Lab | undefined) {
  const app = useApp();
  const [isShown, setShown] = useState(() => app.deps.readPreferences().objects !== false);
  if (!lab || !isWide(app.size)) return { side: undefined, actions: [] };
  const toggle = (): void => {
    setShown(!isShown);
    app.busy('', () => app.deps.savePreferences({ objects: !isShown }));
  };
  const view = (height: number) => (
    <Panel title={app.translate('objects.title')} note={app.translate('objects.live')} height={height}>
      <MemoizedRows task={lab.task} namespace={lab.namespace} rows={height - panelInset(app.size).rows} />
    </Panel>
  );
  const action: Action = { name: isShown ? 'lab.hideObjects' : 'lab.showObjects', key: 'objects', run: toggle };
  return { side: isShown ? { view } : undefined, actions: [action] };
}
