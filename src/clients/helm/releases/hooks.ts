// Runs chart hooks: creates their objects at a lifecycle event, waits for them, and deletes them according to their
// policy.

import { byCodePoint, parseYaml } from '#kubernetes/apimachinery/index.ts';
import { errorMessage, ignoreErrors, toError } from '#lib/errors.ts';
import type { Program } from '../call.ts';
import { createAll, deleteAll, joinErrors } from '../kube/apply.ts';
import { waitForHook, waitUntilDeleted } from '../kube/wait.ts';
import { currentTimestamp } from '../timestamps.ts';
import type { HelmRelease, ReleaseHook } from './release.ts';
import type { HelmWaitOptions, ReleaseContext } from './releaseContext.ts';

export type HookEvent =
  | 'pre-install'
  | 'post-install'
  | 'pre-delete'
  | 'post-delete'
  | 'pre-upgrade'
  | 'post-upgrade'
  | 'pre-rollback'
  | 'post-rollback'
  | 'test';

type HookPolicy = 'hook-succeeded' | 'hook-failed' | 'before-hook-creation';

/** Sorts hooks by ascending weight, then by name. */
export const sortHooksByWeight = (hooks: readonly ReleaseHook[]): ReleaseHook[] =>
  [...hooks].sort((a, b) => (a.weight ?? 0) - (b.weight ?? 0) || byCodePoint(a.name, b.name));

function* deleteHookByPolicy(
  { cluster }: ReleaseContext,
  hook: ReleaseHook,
  policy: HookPolicy,
  { strategy, timeout }: HelmWaitOptions,
): Program<void> {
  if (hook.kind === 'CustomResourceDefinition' || !hook.delete_policies?.includes(policy)) return;
  const infos = cluster.build(hook.manifest);
  const failed = joinErrors(deleteAll(cluster, infos), '; ');
  if (failed) throw failed;
  yield* waitUntilDeleted(cluster, infos, { strategy, timeout });
}

/** Writes the container logs of a hook to stderr if its output log policy requests it. */
function printHookLogs(
  { call, cluster }: ReleaseContext,
  hook: ReleaseHook,
  namespace: string,
  when: HookPolicy,
): void {
  if (!hook.output_log_policies?.includes(when) || !['Job', 'Pod'].includes(hook.kind)) return;
  const hookNamespace = parseYaml(hook.manifest)?.metadata?.namespace || namespace;
  const pods =
    hook.kind === 'Job'
      ? cluster.pods(hookNamespace, `job-name=${hook.name}`).items
      : [{ metadata: { name: hook.name }, spec: { containers: [{ name: '' }] } }];
  for (const { metadata, spec } of pods)
    for (const { name } of spec.containers) call.printError(cluster.log(hookNamespace, metadata.name, name));
}

/**
 * Deletes hook resources after all hooks have run. It is a separate step so that the caller can inspect the resources
 * first.
 */
type HookCleanup = () => Program<void>;

function* runHook(
  context: ReleaseContext,
  release: HelmRelease,
  hook: ReleaseHook,
  event: HookEvent,
  waitOptions: HelmWaitOptions,
): Program<void> {
  const { cluster, releases, call } = context;
  if (!hook.delete_policies?.length) hook.delete_policies = ['before-hook-creation'];
  yield* deleteHookByPolicy(context, hook, 'before-hook-creation', waitOptions);

  const infos = cluster.build(hook.manifest);
  hook.last_run = { started_at: currentTimestamp(call.environment), phase: 'Running' };
  ignoreErrors(() => releases.update(release));

  const end = (phase: string): void => {
    hook.last_run = { ...hook.last_run, completed_at: currentTimestamp(call.environment), phase };
  };
  try {
    createAll(cluster, infos, { serverSide: release.apply_method === 'ssa' });
  } catch (error) {
    end('Failed');
    throw new Error(`warning: Hook ${event} ${hook.path} failed: ${errorMessage(error)}`);
  }

  try {
    yield* waitForHook(cluster, infos, waitOptions.timeout);
    end('Succeeded');
  } catch (error) {
    end('Failed');
    throw error;
  }
}

/** Runs the hooks of an event in order and stops at the first failure. Returns that failure and a cleanup function. */
export function* executeHooks(
  context: ReleaseContext,
  release: HelmRelease,
  event: HookEvent,
  waitOptions: HelmWaitOptions,
): Program<{ failed?: Error; clean: HookCleanup }> {
  const done: ReleaseHook[] = [];
  for (const hook of sortHooksByWeight((release.hooks ?? []).filter(({ events }) => events.includes(event)))) {
    try {
      yield* runHook(context, release, hook, event, waitOptions);
      done.push(hook);
    } catch (error) {
      const ran = hook.last_run.phase === 'Failed';
      if (ran) ignoreErrors(() => printHookLogs(context, hook, release.namespace, 'hook-failed'));
      return {
        failed: toError(error),
        clean: function* () {
          if (ran) yield* deleteHookByPolicy(context, hook, 'hook-failed', waitOptions);
          for (const each of done) yield* deleteHookByPolicy(context, each, 'hook-succeeded', waitOptions);
        },
      };
    }
  }
  return {
    clean: function* () {
      for (const hook of done.reverse()) {
        ignoreErrors(() => printHookLogs(context, hook, release.namespace, 'hook-succeeded'));
        yield* deleteHookByPolicy(context, hook, 'hook-succeeded', waitOptions);
      }
    },
  };
}

/** Runs the hooks of an event and cleans up after them. Throws the error of a failed hook. */
export function* runHooks(
  context: ReleaseContext,
  release: HelmRelease,
  event: HookEvent,
  waitOptions: HelmWaitOptions,
): Program<void> {
  const { failed, clean } = yield* executeHooks(context, release, event, waitOptions);
  yield* clean();
  if (failed) throw failed;
}
