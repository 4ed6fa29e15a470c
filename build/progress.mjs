// Progress messages of the setup and the build.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync } from 'node:fs';

/**
 * npm captures the output of `prepare` when it installs from a git URL or a directory, which would leave the user with
 * a silent minute.
 */
const isCapturedByNpm =
  process.env.npm_lifecycle_event === 'prepare' &&
  !process.stderr.isTTY &&
  !process.env.CI &&
  !['silent', 'error'].includes(process.env.npm_config_loglevel ?? '');

/** @param {string} message */
export function reportProgress(message) {
  console.error(`cka-lab: ${message}`);
  if (!isCapturedByNpm || process.platform === 'win32') return;
  try {
    appendFileSync('/dev/tty', `\rcka-lab: ${message}\n`);
  } catch {
    // There is no terminal.
  }
}

/** The longest time without a progress message, in milliseconds. */
const progressInterval = 20_000;

/**
 * Runs a program that may print nothing for a long time, and resolves to its exit status.
 * @param {string} activity
 * @param {string} program
 * @param {string[]} args
 * @param {import('node:child_process').SpawnOptions} [options]
 * @returns {Promise<number | null>}
 */
export async function runWithProgress(activity, program, args, options) {
  const startedAt = Date.now();
  const report = () => reportProgress(`still ${activity} (${Math.round((Date.now() - startedAt) / 1000)} s)`);
  const timer = setInterval(report, progressInterval);
  try {
    const [status] = await once(spawn(program, args, { stdio: 'inherit', ...options }), 'exit');
    return status;
  } finally {
    clearInterval(timer);
  }
}
