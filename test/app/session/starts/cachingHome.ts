// A lab home that keeps starting states, and whose new clusters follow the clock like the prebuilt ones.
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeEach, onTestFinished, vi } from 'vitest';
import { openLab } from '#app/cluster/index.ts';
import { replaceCluster } from '#app/cluster/switch.ts';
import { createDiskSessionStore } from '#app/session/diskSessionStore.ts';
import { createStartCache } from '#app/session/startCache.ts';
import { packCluster, unpackCluster } from '#app/store/pack.ts';
import { timeShiftSavedCluster } from '#cluster/timeShift.ts';
import { mapValues } from '#lib/json.ts';
import { Session, type SessionStore } from '#practice/session/index.ts';
import type { PreparedStart } from '#practice/session/starts/cache.ts';
import { initialClusterState } from '../../../practice/labs/learner.ts';

export const minute = 60_000;
export const hour = 60 * minute;

let root: string;

/** Stops the clock, and gives the current test its own directory. */
export function setUpCachingHome(): void {
  root = mkdtempSync(join(tmpdir(), 'starts-'));
  vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2026-04-07T09:12:00Z') });
  onTestFinished(() => {
    vi.useRealTimers();
    rmSync(root, { recursive: true, force: true });
  });
}

export const setUpCachingHomes = (): void => beforeEach(setUpCachingHome);

export const passTime = (span: number): void => void vi.setSystemTime(Date.now() + span);

export class CachingHome {
  readonly store: SessionStore;
  readonly session: Session;
  readonly cache: string;
  /** The number of setups that have run. */
  setups = 0;

  constructor(
    readonly path = mkdtempSync(join(root, 'home-')),
    build = 'one',
  ) {
    this.cache = join(path, 'prepared');
    const lease = openLab(path, 'plain');
    this.store = {
      ...createDiskSessionStore(path, lease, () => openLab(join(root, 'drills'), 'plain')),
      starts: createStartCache(path, build),
      // Otherwise, the setup of an incident would not be counted.
      loadDeployedCluster: () => undefined,
      createCluster: (profile, release) => {
        this.setups += 1;
        const state = initialClusterState(profile, release);
        return unpackCluster(timeShiftSavedCluster(packCluster(state), state, Date.now()));
      },
    };
    this.session = new Session(this.store);
  }

  /** Saves the building of a sandbox, which the first lab would back up. */
  withSandbox(): this {
    replaceCluster(openLab(this.path, 'plain'), { state: initialClusterState('plain') });
    return this;
  }

  listEntries(): string[] {
    return readdirSync(this.cache).map((name) => join(this.cache, name));
  }
}

/** Values that the simulator draws from the time, and that therefore differ between any two setups. */
const drawnFromTime = [
  /\.1[89][0-9a-f]{14}/g, // The suffix of an Event's name.
  /[0-9a-f]{8}-?(?:[0-9a-f]{4}-?){3}[0-9a-f]{12}/g, // The UID of an Event, and a boot ID.
  /(?<=:\d\d\.\d{3})\d+(?: +\d+ )?/g, // The microseconds of a log line, and the PID in it.
  /(?<=kube-apiserver-serving:)[0-9a-f]+/g,
];

/** Returns the text of everything in a starting state, as lines. */
export function describeStart({ state, before, unmet, setup }: PreparedStart): string[] {
  const baselines = mapValues(before.baselines ?? {}, (text) => gunzipSync(Buffer.from(text, 'base64')).toString());
  const { attempt: _, ...cluster } = state;
  const text = [...packCluster(cluster), JSON.stringify({ ...before, baselines, unmet, setup })].join('\n');
  return text.split(/\n|(?<=\}),/);
}

export const withoutDrawnValues = (lines: readonly string[]): string[] =>
  drawnFromTime.reduce((text, pattern) => text.replace(pattern, ''), lines.join('\n')).split('\n');
