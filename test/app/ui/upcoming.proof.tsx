// Tests what the app asks its background process to do.
import { expect, it, vi } from 'vitest';
import type { AppDeps } from '#app/ui/appDeps.ts';
import type { UpcomingItem } from '#practice/session/upcoming.ts';
import { waitUntil } from '../../until.ts';
import { keys, openTestApp } from './window.tsx';

function openApp() {
  let items: readonly UpcomingItem[] = [];
  const background: AppDeps['background'] = {
    wake: () => {},
    prepare: (requested) => {
      items = requested;
    },
    runTickJob: async () => ({}),
    runHelpJob: async () => undefined,
    runReviewJob: () => Promise.reject(new Error('there is no process')),
    stop: vi.fn(),
  };
  const window = openTestApp(80, 24, { background });
  const expectRequest = async (expected: readonly object[]): Promise<void> => {
    await waitUntil(() => JSON.stringify(items) === JSON.stringify(expected), 30_000).catch(() => {});
    expect(items).toEqual(expected);
  };
  return { ...window, background, expectRequest };
}

const today = [0, 1].map((position) => ({ kind: 'today', position, drawnAt: 0 }));

it("prepares the selected lab before today's items, and forgets it when the list closes", async () => {
  const { app, type, expectRequest, background } = openApp();
  app.navigate('labs');
  await type('/claim\r');
  await expectRequest([{ kind: 'lab', id: 'claim' }, ...today]);
  await type('\r');
  await expectRequest(today);
  app.close();
  expect(background.stop).toHaveBeenCalled();
});

it('prepares the first task before an exam starts, and then the tasks after the open one', async () => {
  const { app, type, expectRequest, deps } = openApp();
  const start = vi.spyOn(deps.session.exam, 'start');
  const id = deps.session.exam.offers()[0]?.id;
  const options = { practice: false, drawnAt: 0 };
  app.navigate('exams');
  await type('\r');
  await expectRequest([{ kind: 'exam', id, options }, ...today]);
  deps.clock.now = 5000;
  await type('y');
  expect(start.mock.calls).toEqual([[id, options]]);
  await expectRequest([1, 2, 3].map((n) => ({ kind: 'examTask', n })));
  await type(keys.f7);
  await expectRequest([2, 3, 4].map((n) => ({ kind: 'examTask', n })));
});

it('prepares the next drill of a round', async () => {
  const { app, type, expectRequest, deps } = openApp();
  const request = { kind: 'drill', id: 'dr-scale', run: 0 } as const;
  app.navigate('drills');
  await type('\r');
  deps.session.drills.nextStarts = () => [request];
  await expectRequest([{ kind: 'start', request }, ...today]);
});

it('prepares nothing after two minutes without a key, and lets the cluster rest unless it is shown', async () => {
  const { app, type, deps, background } = openApp();
  const prepare = vi.spyOn(background, 'prepare');
  const setIdle = vi.spyOn(deps, 'setIdle');
  const tickAfter = (seconds: number): unknown[] => {
    const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + seconds * 1000);
    prepare.mockClear();
    app.tick();
    clock.mockRestore();
    return [prepare.mock.calls.length, setIdle.mock.lastCall?.[0]];
  };
  app.navigate('labs');
  await type('');
  expect([tickAfter(60), tickAfter(120)]).toEqual([
    [1, false],
    [0, true],
  ]);
  await type('claim', '\r');
  expect([tickAfter(0), tickAfter(120)]).toEqual([
    [1, false],
    [0, false],
  ]);
});
