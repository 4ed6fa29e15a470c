// Renders the app with Ink: the topmost of its layers.
import { Box, render, Text } from 'ink';
import { Activity, memo, type ReactNode, useEffect } from 'react';
import { type AppController, minimumSize } from './app.ts';
import type { AppScreen } from './context.ts';
import { AppContext } from './frame/hooks.ts';
import { Docs } from './screens/docs/view.tsx';
import { Editor } from './screens/edit/view.tsx';
import { Pager } from './screens/pager/view.tsx';
import { toAscii } from './text/glyphs.ts';

/** A screen or an overlay. Its components keep their state for as long as `owner` is among the layers. */
interface AppLayer {
  owner: object;
  view(): ReactNode;
}

const layerKeys = new WeakMap<object, number>();
let layerCount = 0;

function keyOf(owner: object): number {
  return layerKeys.getOrInsertComputed(owner, () => layerCount++);
}

const listScreens = (screen: AppScreen | undefined): AppLayer[] =>
  screen ? [...listScreens(screen.parent), { owner: screen, view: () => screen.view() }] : [];

/** Returns the layers from the bottom to the top. */
function listLayers(app: AppController): AppLayer[] {
  const { screen, working, origin, page, editor, docs, settings, help, toggleHelp, closePage } = app;
  const screens = listScreens(screen);
  const docsLayer = { owner: docs, view: () => <Docs key={`${docs.taskKey} ${docs.jumps}`} docs={docs} /> };
  return [
    // The documentation reopens where the user left it.
    ...(docs.wasOpened && !docs.isOpen ? [docsLayer] : []),
    // So do the work screen, with its last check, and the report that it returns to.
    ...[...(typeof origin === 'string' ? [] : listScreens(origin)), ...listScreens(working?.screen)].filter(
      ({ owner }) => !screens.some((layer) => layer.owner === owner),
    ),
    ...screens,
    ...(page ? [{ owner: page, view: () => <Pager page={page} onClose={closePage} /> }] : []),
    ...(editor ? [{ owner: editor, view: () => <Editor edit={editor} /> }] : []),
    ...(docs.isOpen ? [docsLayer] : []),
    ...listScreens(settings),
    ...(help ? [{ owner: help, view: () => <Pager page={help} onClose={toggleHelp} /> }] : []),
  ];
}

/** A covered layer is not rendered again, because what it shows may no longer exist. */
const LayerContent = memo(
  ({ layer }: { layer: AppLayer; isCovered: boolean }) => layer.view(),
  (_, next) => next.isCovered,
);

function AppView({ app }: { app: AppController }) {
  useEffect(() => {
    const ticks = setInterval(() => app.tick(), 1000);
    return () => clearInterval(ticks);
  }, [app]);
  const layers = listLayers(app);
  return (
    <AppContext value={app}>
      {app.isTooSmall && <Text>{app.translate('app.tooSmall', minimumSize)}</Text>}
      <Box flexDirection="column" display={app.isTooSmall ? 'none' : 'flex'}>
        {layers.map((layer) => (
          <Activity key={keyOf(layer.owner)} mode={layer === layers.at(-1) ? 'visible' : 'hidden'}>
            <LayerContent layer={layer} isCovered={layer !== layers.at(-1)} />
          </Activity>
        ))}
      </Box>
    </AppContext>
  );
}

/** Stub streams that capture Ink's frames and keep Ink from reading keys or handling resizes itself. */
function createInkOptions(app: AppController, write: (frame: string) => void) {
  const noEvents = { on: () => {}, off: () => {} };
  const stdout = {
    ...noEvents,
    write,
    get columns() {
      return app.windowSize.columns;
    },
    get rows() {
      return app.windowSize.rows;
    },
  };
  return {
    stdout: stdout as unknown as NodeJS.WriteStream,
    stdin: noEvents as unknown as NodeJS.ReadStream,
    debug: true,
    exitOnCtrlC: false,
    patchConsole: false,
  };
}

/** Renders the app until it is unmounted. `show` receives the first frame at once. */
export function mountApp(app: AppController, show: (frame: string) => void): ReturnType<typeof render> {
  let frame = '';
  let isPending = false;
  const paint = (): void => {
    if (!isPending) return;
    // A key that the user types in response to this frame must not be dropped as a repeat.
    if (app.input.isDroppingRepeats) return void setImmediate(paint);
    isPending = false;
    const text = app.input.selection.render(frame.split('\n'), app.theme).join('\n');
    show(app.theme.isAscii ? toAscii(text) : text);
  };

  // A component that measures itself renders twice in a row, and only the second frame is shown.
  const schedulePaint = (next = frame): void => {
    frame = next;
    isPending = true;
    queueMicrotask(paint);
  };
  const ink = render(<AppView app={app} />, createInkOptions(app, schedulePaint));
  app.render = () => {
    ink.rerender(<AppView app={app} />);
    schedulePaint();
  };

  paint();
  return ink;
}
