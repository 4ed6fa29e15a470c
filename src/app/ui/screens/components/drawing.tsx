// Renders the components view at any size: the component boxes, the list of steps, and the explanation of the selected
// step.
import { Box } from 'ink';
import type { ClusterComponent, ComponentBox } from '#practice/live/trace/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { useColumnWidth } from '../../frame/layout.tsx';
import { Line, Lines } from '../../frame/text.tsx';
import { wrapText } from '../../text/textStyle.ts';
import { alignLeftRight, fitToWidth, widthOf } from '../../text/width.ts';
import { cutAtSentence } from '../../text/wrap.ts';
import {
  Arrow,
  arrowWidth,
  type BoxSpec,
  connectorColumn,
  DiagramBox,
  middleColumn,
  renderBusLine,
  TraceList,
} from './boxes.tsx';
import type { ComponentsScene, StepRow } from './state.ts';

/** Minimum width of a node's box. */
const minNodeBoxWidth = 22;
/** Extra width for the controller manager's box, which has more content and a longer name. */
const managerExtraWidth = 4;
/** In a narrower column, a step has no revision and no time, which leaves room for its action. */
const minDetailWidth = 70;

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

/** A title has a mark and a connector, and a line has padding. */
const measureBox = ({ title, lines }: BoxSpec): number =>
  Math.max(widthOf(title) + 7, ...lines.map((line) => widthOf(line) + 4));

/** Whether the short form shows every box with its whole text. */
export function fitsShortBoxes({ client, server, etcd, watchers }: ComponentsScene['diagram'], width: number): boolean {
  const fits = (boxes: readonly BoxSpec[], gap: number): boolean =>
    boxes.reduce((sum, box) => sum + measureBox(box) + gap, -gap) <= width;
  return (
    fits([client, server, etcd], arrowWidth) &&
    fits(watchers, 1) &&
    selectVisibleBoxes(watchers, undefined, width).length === watchers.length
  );
}

/** Moves spare columns to the boxes whose text would be cut. */
function fitWidths(boxes: readonly BoxSpec[], usual: readonly number[]): number[] {
  const sizes = boxes.map((box, i) => ({ width: usual[i] ?? 0, needed: measureBox(box) }));
  for (const size of sizes)
    while (size.width < size.needed) {
      const roomiest = sizes.reduce((a, b) => (b.width - b.needed > a.width - a.needed ? b : a));
      if (roomiest.width <= roomiest.needed) break;
      roomiest.width--;
      size.width++;
    }
  return sizes.map(({ width }) => width);
}

interface ComponentBoxesProps extends Pick<ComponentsScene, 'diagram'> {
  chosen?: ClusterComponent | undefined;
  /** Each box is one row lower, and grows to the width of its text. */
  isShort?: boolean;
}

export function ComponentBoxes({ diagram, chosen, isShort }: ComponentBoxesProps) {
  const rows = isShort ? 1 : 2;
  const { theme } = useApp();
  const width = useColumnWidth();
  const left = Math.max(width < minDetailWidth ? 11 : 13, Math.floor(width * (isShort ? 0.32 : 0.14)));
  const right = Math.max(16, Math.floor(width * (isShort ? 0.18 : 0.26)));
  const upper = [left, width - left - right - 2 * arrowWidth, right];
  const [you = 0, server = 0, etcd = 0] = isShort
    ? fitWidths([diagram.client, diagram.server, diagram.etcd], upper)
    : upper;
  const watchers = selectVisibleBoxes(diagram.watchers, chosen, width).map((each) => toBoxSpec(each, chosen));
  const lower = split(width - managerExtraWidth, watchers.length, 1).map((each, i) =>
    i === 0 ? each + managerExtraWidth : each,
  );
  const widths = isShort ? fitWidths(watchers, lower) : lower;
  const starts = widths.map((_, i) => widths.slice(0, i).reduce((sum, each) => sum + each + 1, 0));
  const joints = watchers.map((each, i) => (starts[i] as number) + connectorColumn(each, widths[i] as number));
  const acting = watchers.findIndex(({ isActive }) => isActive);
  const stem = you + arrowWidth + middleColumn(server);
  return (
    <>
      <Box flexShrink={0}>
        <DiagramBox box={toBoxSpec(diagram.client, undefined)} width={you} rows={rows} />
        <Arrow>{diagram.client.isActive ? '━━━▶' : '───▶'}</Arrow>
        <DiagramBox box={toBoxSpec(diagram.server, chosen)} width={server} rows={rows} stem={acting >= 0 ? '┰' : '┬'} />
        <Arrow>{diagram.etcd.lines.length > 1 ? '━━━▶' : '───▶'}</Arrow>
        <DiagramBox box={toBoxSpec(diagram.etcd, chosen)} width={etcd} rows={rows} />
      </Box>
      <Line>{theme.quiet(renderBusLine(stem, joints, joints[acting], width))}</Line>
      <Box flexShrink={0} columnGap={1}>
        {watchers.map((box, i) => (
          <DiagramBox key={box.title} box={box} width={widths[i] ?? 0} rows={rows + 1} isJoined />
        ))}
      </Box>
    </>
  );
}

/** Fills a column of `height` rows. */
export function ComponentsDiagram({ scene, height }: { scene: ComponentsScene; height: number }) {
  const { theme } = useApp();
  const width = useColumnWidth();
  const explanation = scene.explanation.flatMap((text) => wrapText(text.replaceAll('`', ''), width));
  const isCompact = width < minDetailWidth;
  const actorWidth = Math.min(isCompact ? 21 : 28, Math.max(0, ...scene.rows.map(({ actor }) => widthOf(actor))));
  const formatStep = ({ number, revision, actor, action, later }: StepRow): string => {
    if (isCompact) return `${String(number).padStart(2)} ${fitToWidth(actor, actorWidth)} ${action}`;
    const numbers = `${String(number).padStart(3)} ${String(Number.isInteger(revision) ? revision : '×').padStart(6)}`;
    return alignLeftRight(`${numbers}  ${fitToWidth(actor, actorWidth)}  ${action}`, later, width - 1);
  };
  return (
    <>
      <Line>{theme.strong(scene.startedBy)}</Line>
      <ComponentBoxes diagram={scene.diagram} chosen={scene.chosen} />
      <TraceList items={scene.rows} index={scene.index} format={formatStep} />
      <Lines lines={cutAtSentence(explanation, Math.max(4, height >> 2))} minHeight={3} />
    </>
  );
}
