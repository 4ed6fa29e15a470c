// Tests the shared components and hooks in a screen of their own: state, keys that arrive together, and the mouse.
import { Box } from 'ink';
import { useState } from 'react';
import { expect, it } from 'vitest';
import { Column, Region } from '#app/ui/frame/layout.tsx';
import { List } from '#app/ui/frame/list.tsx';
import { Screen } from '#app/ui/frame/screen.tsx';
import { Line, Paragraph } from '#app/ui/frame/text.tsx';
import { keys, openTestApp, waitForStableFrame } from './window.tsx';

const rows = Array.from({ length: 30 }, (_, item) => ({ cells: [`Pod ${item}`, 'ready'], item }));

function Pods({ onOpen }: { onOpen(item: number): void }) {
  const [selected, setSelected] = useState(0);
  return (
    <Screen
      title="Pods"
      margin={1}
      actions={[
        { name: 'open', keys: ['enter'], run: () => onOpen(selected) },
        { name: 'back', key: 'back' },
      ]}
    >
      <Box flexGrow={1} columnGap={3}>
        <Column width={20}>
          <List columns={['fill', 'right']} rows={rows} selected={selected} onSelect={setSelected} />
        </Column>
        <Column width={25}>
          <Paragraph>{`The selected Pod is number ${selected} of this list.`}</Paragraph>
          <Region cursor={{ x: 2, y: 0 }}>
            <Line>$</Line>
          </Region>
        </Column>
      </Box>
    </Screen>
  );
}

function openPods() {
  const window = openTestApp(50, 12);
  const opened: number[] = [];
  const screen = { view: () => <Pods onOpen={(item) => opened.push(item)} /> };
  window.app.show(screen);
  return { ...window, opened, screen };
}

const click = (x: number, y: number): string => `\x1b[<0;${x + 1};${y + 1}M`;

it('renders between keys that arrive together, and places the cursor from the layout', async () => {
  const { app, frame, type, opened } = openPods();
  await type(`${keys.down}\r\x1b[6~\r`);
  expect(opened).toEqual([1, 10]);
  expect(frame().split('\n').slice(1, 7)).toEqual([
    '   Pod 5        ready   The selected Pod is',
    '   Pod 6        ready   number 10 of this list.',
    '   Pod 7        ready   $',
    '   Pod 8        ready',
    '   Pod 9        ready',
    ' ▌ Pod 10       ready',
  ]);
  expect(app.cursor).toEqual({ x: 26, y: 3 });
});

it('keeps the state of a covered screen, which receives no keys or clicks', async () => {
  const { app, frame, type, opened, screen } = openPods();
  await type(keys.down);
  const before = frame();
  app.show({ parent: screen, view: () => <Screen title="Other" actions={[]} /> });
  await type(`${keys.down}\r${click(5, 5)}`);
  expect([frame().split('\n')[0], app.cursor]).toEqual([' Other', undefined]);
  app.show(screen);
  await type(`?${keys.down}?${keys.menu}${click(5, 5)}`);
  app.resize({ columns: 20, rows: 5 });
  await waitForStableFrame();
  app.resize({ columns: 50, rows: 12 });
  await waitForStableFrame();
  expect([frame(), opened]).toEqual([before, []]);
});

it('responds only to clicks within a row, and to none while a question is pending', async () => {
  const { app, type, opened } = openPods();
  await type(`${click(21, 3)}\r${click(20, 3)}\r`);
  app.confirm('Sure?', () => opened.push(-1));
  await type(`${click(5, 5)}${click(4, 11)}\r`);
  expect(opened).toEqual([0, 2, -1, 2]);
});
