// Keeps prepared starting states in the lab home, and brings them to the current time when they are loaded.
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { shiftTimestamps, timeShiftSavedCluster } from '#cluster/timeShift.ts';
import { canShiftExactly } from '#cluster/timeTraces.ts';
import type { PreparedStart, StartCache, StartInput } from '#practice/session/starts/cache.ts';
import { chooseDeployedTime } from '../content/deployedClusters.ts';
import { CacheDirectory } from '../store/cacheDirectory.ts';
import { packCluster, unpackCluster } from '../store/pack.ts';

/** A state takes about one megabyte, so this holds the tasks of an exam and the items of a day. */
const maxCacheBytes = 48 * 1024 * 1024;

/** The lines of a file are its name, the packed cluster, and the other fields. */
function decodeStart([, ...lines]: readonly string[]): PreparedStart {
  return { ...JSON.parse(lines.at(-1) ?? ''), state: unpackCluster(lines) };
}

function shiftStart(
  lines: readonly string[],
  { state, origin }: PreparedStart,
  input: StartInput,
): PreparedStart | undefined {
  const lab = JSON.stringify(input.lab);
  // A date that the lab itself contains must stay as it is.
  if (shiftTimestamps(lab, origin.at, 1000) !== lab) return undefined;
  if (!canShiftExactly(lines.slice(1, -1).join('\n'), state, origin.at)) return undefined;
  return { ...decodeStart(timeShiftSavedCluster(lines, state, Date.now(), origin)), isShifted: true };
}

function bringToPresent(lines: readonly string[], input: StartInput): PreparedStart | undefined {
  const start = decodeStart(lines);
  const { origin, aging, state } = start;
  const now = Date.now();
  if (aging === 'sleep') return chooseDeployedTime(origin.at) === origin.at ? start : undefined;
  if (now < origin.at) return undefined;
  // A setup leaves the cluster's clock ahead of the computer's. The state is current until that has caught up.
  if (now <= state.sim.now) return start;
  return aging === 'shift' ? shiftStart(lines, start, input) : undefined;
}

/** `build` identifies the program, because a state is valid only for the program that prepared it. */
export function createStartCache(home: string, build: string, maxBytes = maxCacheBytes): StartCache {
  const directory = new CacheDirectory(join(home, 'prepared'), maxBytes);
  // Only the hash is stored, because the input includes the solution.
  const nameOf = (input: StartInput): string =>
    createHash('sha256')
      .update(JSON.stringify([build, input]))
      .digest('hex');
  return {
    load: (input) => {
      const name = nameOf(input);
      const lines = directory.read(name)?.toString().split('\n');
      return lines?.[0] === name ? bringToPresent(lines, input) : undefined;
    },
    save: (input, { state, ...rest }) => {
      const name = nameOf(input);
      directory.write(name, Buffer.from([name, ...packCluster(state), JSON.stringify(rest)].join('\n')));
    },
  };
}
