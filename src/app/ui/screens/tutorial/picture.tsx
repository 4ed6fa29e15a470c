// The Live picture of a tutorial step. It shows what has happened since the step opened, in the largest form that fits.
import { useLayoutEffect, useRef, useState } from 'react';
import {
  type ClusterActivity,
  fitActions,
  type Observations,
  type RequestTrace,
  readObservations,
  summarizeActivity,
  TraceStepCache,
} from '#practice/live/trace/index.ts';
import { printable } from '#practice/session/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { bodyHeight } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import { renderConnection } from '../../text/connection.ts';
import { renderBar, renderMark } from '../../text/glyphs.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { fitToWidth, widthOf } from '../../text/width.ts';
import { ComponentBoxes, fitsShortBoxes } from '../components/drawing.tsx';
import { joinTask, type TaskText } from '../work/fit.ts';
import { stackRows } from '../work/layout.ts';
import type { LivePicture } from '../work/measure.ts';
import type { Panes } from '../work/panes.ts';
import type { ShownStep } from './text.ts';

interface Scene {
  id: string;
  activity?: ClusterActivity;
  request?: RequestTrace | undefined;
  ranking?: Observations['ranking'];
}

const boxes = { rows: 8, minWidth: 100 };

/** In a small window, the terminal gives up rows for the picture until it has this many. */
const minTerminalRows = { usual: 5, architecture: 4 };

function useScene({ id, live }: ShownStep['step']): Scene | undefined {
  const { deps } = useApp();
  const { translations } = deps;
  const [scene, setScene] = useState<Scene>();
  const opened = useRef<Scene & { revision: number; serial: number | undefined }>(undefined);
  useLayoutEffect(() => {
    if (!live) return;
    const poller = deps.observeCluster();
    const cache = new TraceStepCache();
    const read = (): void => {
      const { cluster } = poller;
      const { etcd } = cluster.state;
      const { ranking, logRequest } = readObservations(cluster.state) ?? {};
      const lastRequest = live === 'logs' ? logRequest : cluster.state.lastRequest;
      const showsComponents = live === 'components' || live === 'architecture';
      const steps = showsComponents ? cache.of(cluster) : [];
      if (opened.current?.id !== id)
        opened.current = {
          id,
          revision: Math.max(etcd.revision, steps.at(-1)?.revision ?? 0),
          serial: lastRequest?.serial,
          ranking,
        };

      const { revision, serial } = opened.current;
      const later = steps.filter((step) => step.revision > revision);
      if (showsComponents) setScene({ id, activity: summarizeActivity(cluster, later, translations) });
      else if (live === 'scores') setScene({ id, ranking: ranking === opened.current.ranking ? undefined : ranking });
      else setScene({ id, request: lastRequest?.serial === serial ? undefined : lastRequest });
    };
    poller.watch(read);
    read();
    return () => poller.close();
  }, [deps, translations, id, live]);
  return scene?.id === id ? scene : undefined;
}

function renderRows({ rows }: ClusterActivity, { theme, width }: TextStyle): string[] {
  const actorWidth = Math.max(0, ...rows.map(({ actor }) => widthOf(actor)));
  return rows.map(({ mark, actor, actions }) => {
    const start = typeof mark === 'number' ? theme.selected(String(mark)) : renderMark(mark, theme);
    const render = (texts: readonly string[]): string =>
      `${start} ${theme.strong(fitToWidth(printable(actor), actorWidth))}   ${printable(texts.join(', '))}`;
    return render(fitActions(actions, (texts) => widthOf(render(texts)) <= width));
  });
}

/** One row for each node: the reason of the filter that has removed it, or else its score. */
function renderRanking({ ranking }: Scene, { theme, translations }: TextStyle): string[] {
  if (!ranking) return [];
  const { chosen, scores, rejections } = ranking;
  const nodes = [...new Set([...rejections.keys(), chosen, ...scores.keys()])];
  return nodes.map((node) => {
    const score = scores.get(node);
    const reason = rejections.get(node)?.reasons[0]?.replace('node(s) ', '');
    const mark = renderMark(reason ? 'failed' : node === chosen ? 'passed' : 'link', theme);
    const start = `${mark} ${theme.strong(fitToWidth(printable(node), Math.max(...nodes.map(widthOf))))}   `;
    if (reason) return start + translations.format('live.filtered', { reason: printable(reason) });
    if (score === undefined) return start + translations.format('live.onlyNode');

    const bar = renderBar(
      score / Math.max(1, ...scores.values()),
      24,
      theme,
      node === chosen ? theme.success : theme.quiet,
    );
    return `${start}${bar} ${translations.format('live.score', { score })}`;
  });
}

const toBoxes = ({ diagram }: ClusterActivity): LivePicture => ({
  rows: boxes.rows,
  isStacked: true,
  view: () => <ComponentBoxes diagram={diagram} isShort />,
});

function choosePicture(scene: Scene, room: number, style: TextStyle): LivePicture | undefined {
  const { activity, request } = scene;
  const isWide = style.width >= boxes.minWidth;
  if (activity && room >= boxes.rows && isWide && fitsShortBoxes(activity.diagram, style.width))
    return toBoxes(activity);
  const lines = activity
    ? renderRows(activity, style)
    : request
      ? renderConnection(request, isWide ? room : 0, style)
      : renderRanking(scene, style);
  if (lines.length === 0 || lines.length > room) return undefined;
  return { rows: lines.length, isStacked: true, view: () => <Lines lines={lines} /> };
}

/** The boxes introduce the components, so a narrow window has them too, although it cuts their text. */
function chooseArchitecture({ activity }: Scene, room: number, { width }: TextStyle): LivePicture | undefined {
  if (!activity?.rows.length || room < boxes.rows) return undefined;
  return width < boxes.minWidth || fitsShortBoxes(activity.diagram, width) ? toBoxes(activity) : undefined;
}

/** Returns the picture if it fits below the whole text, and the panes with the rows that both need. */
export function useStepPicture(
  step: ShownStep['step'],
  task: TaskText,
  panes: Panes,
): { live?: LivePicture; panes: Panes } {
  const app = useApp();
  const scene = useScene(step);
  if (!scene) return { panes };

  const style = app.textStyle(Math.min(118, app.size.columns - 2));
  const text = joinTask(task.render(style)).filter(Boolean).length;
  const rows = bodyHeight(app.size);
  const measureRoom = (share: number | undefined): number => {
    const demands = { task: { all: text, essential: text }, panel: { all: rows, essential: 0 } };
    return stackRows({ ...demands, rows, share, usedRows: 0, isTaskWhole: false }).panel;
  };
  const usual = measureRoom(panes.share);
  const isArchitecture = step.live === 'architecture';
  const terminalRows = isArchitecture ? minTerminalRows.architecture : minTerminalRows.usual;
  const most = panes.share === undefined ? rows - 5 - terminalRows - text : usual;
  const picture =
    (isArchitecture ? chooseArchitecture(scene, most, style) : undefined) ??
    choosePicture(scene, usual, style) ??
    choosePicture(scene, most, style);
  if (!picture) return { panes };

  const live = { ...picture, isFullSize: step.live === 'scores' || step.live === 'logs' };
  if (live.rows <= usual || panes.help || panes.page) return { live, panes };

  return { live, panes: { ...panes, share: Math.ceil((100 * (text + live.rows + 2)) / (rows - 3)) } };
}
