// Tests the actions of the sandbox screen.
import { expect, it, vi } from 'vitest';
import { openTestApp } from './window.tsx';

it('resets the sandbox only after confirmation', async () => {
  const newCluster = vi.fn();
  const { app, frame, type } = openTestApp(80, 24, { newCluster });
  app.work('sandbox', 'sandbox');
  await type('', '\x07', 'r');
  expect(frame()).toContain('Delete the sandbox cluster and its files');
  await type('n');
  expect(newCluster).not.toHaveBeenCalled();
  await type('\x07', 'r', 'y');
  expect(newCluster.mock.calls).toEqual([[{ keepsProfile: true }]]);
  expect(frame()).toContain('The sandbox has a new cluster.');
});

it('turns placeholders on and off from the menu', async () => {
  const togglePlaceholders = vi.fn().mockReturnValueOnce(true).mockReturnValueOnce(false);
  const { app, frame, type } = openTestApp(80, 24, { togglePlaceholders });
  app.work('sandbox', 'sandbox');
  await type('', '\x07', 'l');
  expect(frame()).toContain('Placeholders are on.');
  await type('\x07', 'l');
  expect(frame()).toContain('Placeholders are off.');
});
