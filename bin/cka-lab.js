#!/usr/bin/env node
// Entry point of cka-lab: starts its bundle.
const words = process.argv.slice(2, 4);

/**
 * Selects the code cache. The app, commands that create clusters, commands that grade, and other commands use very
 * different parts of the bundle.
 */
function use() {
  if (words.length === 0 || /^(?:--first-screen|open|sandbox|tutorial)$/.test(words[0])) return 'app';
  // A reset usually loads a prepared state, and simulates nothing.
  if (words[0] === 'reset') return 'resetting';
  if (/^(?:-|__complete|(?:help|version|completion)$)/.test(words[0])) return 'options';
  // An exam creates its clusters when tasks are opened.
  if (words[0] === 'exam') return words[1] === 'task' ? 'making' : words[1] === 'finish' ? 'grading' : 'command';
  if (words[0] === 'check') return 'grading';
  // The simulated shell runs all of these in one process.
  if (words[0] === 'shell' && words[1] !== '--native') return 'shell';
  if (words[0] === 'background') return 'background';
  return words.some((word) => /^(?:start|new|reset|incident)$/.test(word)) ? 'making' : 'command';
}

/**
 * V8's flags for a process that runs for long. By default, V8 discards the bytecode of the start before the code cache
 * is written, which slows every later start. It also keeps more garbage. A single command would only lose by them,
 * because Node.js rejects the caches of its own modules once a flag has changed.
 */
const longRunFlags = '--no-flush-bytecode --semi-space-growth-factor=1 --heap-growing-percent=30 --no-turbofan';

require('./version.js');
const isLongRun = ['app', 'shell', 'background'].includes(use());
if (isLongRun) require('node:v8').setFlagsFromString(longRunFlags);
require('./start.js').start('cka-lab.cjs', use(), isLongRun);
