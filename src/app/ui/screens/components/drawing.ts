// Renders the components view at any size: the component boxes, the list of steps, and the explanation of the selected
// step.
import type { ComponentBox, ClusterDiagram, ClusterComponent } from '#practice/trace/index.ts';
import { firstVisibleRow } from '../../frame/list.ts';
import type { Theme } from '../../text/theme.ts';
import { truncateToWidth, alignLeftRight, fitToWidth, widthOf } from '../../text/width.ts';
import { wrapSpans } from '../../text/wrap.ts';
import { connectorColumn, joinHorizontally, renderBox, renderBusLine, type BoxSpec, middleColumn } from './boxes.ts';

export interface StepRow {
  number: number;
  revision: number;
  actor: string;
  action: string;
  /** Time elapsed since the command that triggered the step. */
  later: string;
  isChosen: boolean;
}

export interface ComponentsScene {
  diagram: ClusterDiagram;
  chosen: ClusterComponent | undefined;
  /** The command or action that triggered the steps. */
  startedBy: string;
  rows: readonly StepRow[];
  /** Paragraphs that explain the step, or the work that is blocked. */
  explanation: readonly string[];
}

/** Minimum width of a node's box. */
const minNodeBoxWidth = 22;
/** Extra width for the controller manager's box, which has more content and a longer name. */
const managerExtraWidth = 4;
const bodyHeight = 3;

const toBoxSpec = (each: ComponentBox, chosen: ClusterComponent | undefined): BoxSpec => ({
  ...each,
  isChosen: chosen !== undefined && each.component === chosen,
});

/** Selects the boxes that fit. Nodes involved in the step have priority, then nodes that accept Pods. */
function selectVisibleBoxes(
  watchers: readonly ComponentBox[],
  chosen: ClusterComponent | undefined,
  width: number,
): ComponentBox[] {
  const available = Math.max(3, Math.floor((width + 1 - managerExtraWidth) / (minNodeBoxWidth + 1)));
  const [manager, scheduler, ...nodes] = watchers as [ComponentBox, ComponentBox, ...ComponentBox[]];
  const weight = (node: ComponentBox): number =>
    (node.component === chosen ? 8 : 0) +
    (node.isActive ? 4 : 0) +
    (node.isNotified ? 2 : 0) +
    (node === nodes[0] ? 0 : 1);
  const taken = new Set([...nodes].sort((a, b) => weight(b) - weight(a)).slice(0, available - 2));
  const shown = nodes.filter((node) => taken.has(node));
  const left = nodes.length - shown.length;
  return [
    manager,
    scheduler,
    ...shown.map((node, i) =>
      left > 0 && i === shown.length - 1 ? { ...node, title: `${node.title} (+${left})` } : node,
    ),
  ];
}

function split(width: number, count: number, gap: number): number[] {
  const whole = width - gap * (count - 1);
  return Array.from(
    { length: count },
    (_, i) => Math.floor((whole * (i + 1)) / count) - Math.floor((whole * i) / count),
  );
}

function boxesOf({ diagram, chosen }: ComponentsScene, width: number, theme: Theme): string[] {
  const arrow = 4;
  const [you, etcd] = [Math.max(13, Math.floor(width * 0.14)), Math.floor(width * 0.26)];
  const server = width - you - etcd - 2 * arrow;
  const watchers = selectVisibleBoxes(diagram.watchers, chosen, width).map((each) => toBoxSpec(each, chosen));
  const widths = split(width - managerExtraWidth, watchers.length, 1).map((each, i) =>
    i === 0 ? each + managerExtraWidth : each,
  );
  const starts = widths.map((_, i) => widths.slice(0, i).reduce((sum, each) => sum + each + 1, 0));
  const joints = watchers.map((each, i) => (starts[i] as number) + connectorColumn(each, widths[i] as number));
  const acting = watchers.findIndex(({ isActive }) => isActive);
  const stem = you + arrow + middleColumn(server);
  const requestArrow = diagram.client.isActive ? '━━━▶' : '───▶';
  const writes = diagram.etcd.lines.length > 1 ? '━━━▶' : '───▶';
  const top = joinHorizontally(
    [
      renderBox(toBoxSpec(diagram.client, undefined), you, 2, theme),
      renderBox(toBoxSpec(diagram.server, chosen), server, 2, theme, { stem: acting >= 0 ? '┰' : '┬' }),
      renderBox(toBoxSpec(diagram.etcd, chosen), etcd, 2, theme),
    ],
    (row, gap) => (row === 1 ? (gap === 0 ? requestArrow : writes) : ' '.repeat(arrow)),
  );
  const below = joinHorizontally(
    watchers.map((each, i) => renderBox(each, widths[i] as number, bodyHeight, theme, { joined: true })),
    () => ' ',
  );
  return [...top, renderBusLine(stem, joints, acting < 0 ? undefined : joints[acting], width), ...below];
}

function listOf(rows: readonly StepRow[], width: number, height: number, theme: Theme): string[] {
  const at = rows.findIndex(({ isChosen }) => isChosen);
  const first = firstVisibleRow(rows.length, height, at);
  const actor = Math.min(28, Math.max(...rows.map((row) => widthOf(row.actor)), 0));
  const lines = rows.slice(first, first + height).map(({ number, revision, actor: name, action, later, isChosen }) => {
    const line = fitToWidth(
      alignLeftRight(
        `${isChosen ? '>' : ' '}${String(number).padStart(3)} ${(Number.isInteger(revision) ? String(revision) : '✗').padStart(6)}  ${fitToWidth(name, actor)}  ${action}`,
        later,
        width,
      ),
      width,
    );
    return isChosen ? theme.chosen(line) : line;
  });
  return [...lines, ...Array<string>(height - lines.length).fill('')];
}

/** Renders exactly `height` lines, each at most `width` columns wide. */
export function renderComponentsScene(scene: ComponentsScene, width: number, height: number, theme: Theme): string[] {
  const rule = theme.quiet('─'.repeat(width));
  const boxes = boxesOf(scene, width, theme);
  const explanation = scene.explanation.flatMap((text) => wrapSpans([{ text }], width));
  const available = Math.max(3, Math.min(explanation.length, Math.max(4, height >> 2)));
  const list = Math.max(1, height - 1 - boxes.length - 2 - available);
  const lines = [
    theme.strong(truncateToWidth(scene.startedBy, width)),
    ...boxes,
    rule,
    ...listOf(scene.rows, width, list, theme),
    rule,
    ...explanation.slice(0, available),
  ];
  return [...lines, ...Array<string>(Math.max(0, height - lines.length)).fill('')].slice(0, height);
}
