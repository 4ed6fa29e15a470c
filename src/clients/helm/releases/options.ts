// Parses flags that several release commands share.
import { parseBool } from '#lib/go/strconv.ts';
import type { HelmCall } from '../call.ts';
import { log } from '../log.ts';
import type { HelmDryRunMode, ReleaseRenderOptions } from './rendering.ts';

/** Parses --dry-run, including its deprecated boolean form. `helm template` is always a dry run. */
export function parseDryRunFlag(
  call: Pick<HelmCall, 'flags' | 'printError' | 'settings'>,
  isTemplate = false,
): HelmDryRunMode {
  const typed = call.flags.string('dry-run');
  const refuse = (): never => {
    throw new Error(
      `invalid dry-run value (${JSON.stringify(typed)}). Must be ${isTemplate ? '"server" or "client"' : '"none", "server", or "client"'}`,
    );
  };
  if (typed === 'unset') {
    log(call, 'WARN', "--dry-run is deprecated and should be replaced with '--dry-run=client'");
    return 'client';
  }

  if (typed === 'client' || typed === 'server') return typed;
  if (typed === 'none') return isTemplate ? refuse() : typed;

  let isDry: boolean;
  try {
    isDry = parseBool(typed);
  } catch {
    throw new Error(`invalid dry-run value (${JSON.stringify(typed)}). Must be "none", "server", or "client"`);
  }

  if (isTemplate && !isDry) refuse();
  const mode = isDry ? 'client' : 'none';
  log(call, 'WARN', `boolean '--dry-run=${typed}' flag is deprecated and must be replaced with '--dry-run=${mode}'`);
  return mode;
}

/** Throws Cobra's error if mutually exclusive flags are set together. */
export function checkExclusiveFlags(flags: HelmCall['flags']): void {
  for (const group of [
    ['force-replace', 'force-conflicts'],
    ['force', 'force-conflicts'],
  ]) {
    const typed = group.filter((name) => flags.changed(name));
    if (typed.length > 1)
      throw new Error(
        `if any flags in the group [${group.join(' ')}] are set none of the others can be; [${typed.sort().join(' ')}] were all set`,
      );
  }
}

/** Throws if --post-renderer is set. Post-renderers are plugins, and no plugins are installed. */
export function rejectPostRenderer({ flags }: HelmCall): void {
  const renderer = flags.string('post-renderer');
  if (renderer)
    throw new Error(
      `invalid argument ${JSON.stringify(renderer)} for "--post-renderer" flag: plugin: {Name:${renderer} Type:postrenderer/v1} not found`,
    );
}

/** Reads the flags that control rendering. */
export function parseRenderFlags(call: HelmCall, dryRun: HelmDryRunMode): ReleaseRenderOptions {
  rejectPostRenderer(call);
  const { flags } = call;
  const hideSecret = flags.bool('hide-secret');
  if (hideSecret && dryRun === 'none') throw new Error('hiding Kubernetes secrets requires a dry-run mode');
  return {
    dryRun,
    hideSecret,
    subNotes: flags.bool('render-subchart-notes'),
    skipSchema: flags.bool('skip-schema-validation'),
  };
}

/** Parses --labels. */
export const parseLabelsFlag = ({ flags }: HelmCall): Record<string, string> =>
  Object.fromEntries(flags.list('labels').map((pair) => [pair.replace(/=.*$/s, ''), pair.replace(/^[^=]*=/, '')]));
