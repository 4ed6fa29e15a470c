// The context shared by release operations (the command invocation, cluster client and release storage), and common
// helpers.
import type { HelmCall } from '../call.ts';
import { HelmKubeClient } from '../kube/client.ts';
import type { HelmWaitStrategy } from '../kube/wait.ts';
import { log } from '../log.ts';
import type { HelmRelease, ReleaseStatus } from './release.ts';
import { ReleaseStorage } from './storage.ts';

export interface ReleaseContext {
  call: HelmCall;
  cluster: HelmKubeClient;
  releases: ReleaseStorage;
}

export function createReleaseContext(call: HelmCall): ReleaseContext {
  const cluster = new HelmKubeClient(call);
  return { call, cluster, releases: new ReleaseStorage(cluster) };
}

/** Creates the context and throws if the API server is unreachable. */
export function connectReleaseContext(call: HelmCall): ReleaseContext {
  const context = createReleaseContext(call);
  context.cluster.version();
  return context;
}

export interface HelmWaitOptions {
  strategy: HelmWaitStrategy;
  jobs: boolean;
  timeout: number;
}

/** Parses --wait, including its deprecated boolean form. */
function parseWaitStrategy(call: HelmCall): HelmWaitStrategy {
  const typed = call.flags.string('wait');
  if (typed === 'watcher' || typed === 'legacy' || typed === 'hookOnly') return typed;
  if (typed !== 'true' && typed !== 'false')
    throw new Error(
      `invalid argument ${JSON.stringify(typed)} for "--wait" flag: invalid wait input ${JSON.stringify(typed)}. Valid inputs are watcher, hookOnly, and legacy`,
    );
  const strategy = typed === 'true' ? 'watcher' : 'hookOnly';
  log(call, 'WARN', `--wait=${typed} is deprecated (boolean value) and can be replaced with --wait=${strategy}`);
  return strategy;
}

export const parseWaitOptions = (call: HelmCall): HelmWaitOptions => ({
  strategy: parseWaitStrategy(call),
  jobs: call.flags.has('wait-for-jobs') && call.flags.bool('wait-for-jobs'),
  timeout: call.flags.duration('timeout'),
});

const validName = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;

/** Returns an error message if the release name is invalid. */
export function validateReleaseName(name: string): string | undefined {
  if (name === '') return 'no name provided';
  return name.length > 53 || !validName.test(name)
    ? `invalid release name, must match regex ${validName.source} and the length must not be longer than 53`
    : undefined;
}

/**
 * Returns the given revision, or the latest if `revision` is 0. `errorPrefix` starts the error message for an invalid
 * name.
 */
export function findRelease(
  { releases }: ReleaseContext,
  name: string,
  revision = 0,
  errorPrefix = 'releaseContent',
): HelmRelease {
  if (validateReleaseName(name)) throw new Error(`${errorPrefix}: Release name is invalid: ${name}`);
  return releases.find(name, revision);
}

export function setReleaseStatus(release: HelmRelease, status: ReleaseStatus, description: string): void {
  release.info = { ...release.info, status, description };
}
