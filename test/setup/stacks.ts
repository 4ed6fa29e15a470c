// Maps the stack of a failed test from the bundle to src/. Vitest would read the bundle and its map again for each frame,
// which takes seconds.
import { readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { dirname, resolve } from 'node:path';
import { beforeEach } from 'vitest';
import { bundlePath } from './bundlePath.ts';

const path = resolve(import.meta.dirname, '../..', bundlePath);

// This file runs again for each test file of a worker.
const shared = globalThis as { bundleMap?: SourceMap };

function mapFrame(frame: string, line: string, column: string): string {
  shared.bundleMap ??= new SourceMap(JSON.parse(readFileSync(`${path}.map`, 'utf8')));
  const entry = shared.bundleMap.findEntry(Number(line) - 1, Number(column) - 1);
  if (!('originalSource' in entry)) return frame;

  return `${resolve(dirname(path), entry.originalSource)}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
}

beforeEach(({ onTestFailed }) =>
  onTestFailed(({ task }) => {
    for (const error of task.result?.errors?.flatMap((each) => [each, each.cause]) ?? [])
      if (typeof error?.stack === 'string')
        error.stack = error.stack.replace(/[^\s(]*\/all\.mjs:(\d+):(\d+)/g, mapFrame);
  }),
);
