// Keeps the rules of a task that an earlier release opened. Never update the patterns here: they describe released data.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ignoreErrors } from '#lib/errors.ts';
import type { Lab } from '#practice/labs/index.ts';
import type { AttemptSetup } from '#practice/review/record.ts';
import { attemptDirectory, decodeLine } from './attempts/journal.ts';
import type { SaveOrigin } from './format.ts';

/** Before 1.2.0, these words in a task hid its fault. */
const asksForCause =
  /\b(find (out why|the (root )?cause)|fix|repair|troubleshoot|diagnose|(identify|determine) (the cause|why))\b/i;

/** The generated task whose solution recreates an immutable ConfigMap and then only restarts the Deployment. */
const restartsAfterRecreating =
  /in\sthe\simmutable\sConfigMap.*Do\snot\smodify\sthe\sDeployment,\sexcept\sto\srestart\sit\./s;

const isBeforeHidesFault = ({ version }: SaveOrigin): boolean => /^(0|1\.[01])\./.test(version ?? '');

/** A reset in 1.2.0 saved the task again, so the generated one is recognized by its text and not by the version. */
export function keepRulesOfTask(lab: Lab, by: SaveOrigin): Lab {
  const isOld = isBeforeHidesFault(by);
  const hidesFault = isOld && lab.hidesFault === undefined && !lab.steps && asksForCause.test(lab.task);
  const isUncached = lab.source
    ? isOld && /\bimmutable\b/.test(JSON.stringify(lab))
    : restartsAfterRecreating.test(lab.task);
  return {
    ...lab,
    ...(hidesFault && { hidesFault }),
    ...(isUncached && { legacyBehaviors: ['uncachedImmutableSources'] }),
  };
}

/** Returns the task of an attempt as it was saved, or undefined if its record cannot be read. */
export function readRecordedTask(home: string, attempt: number): { lab: Lab; by: SaveOrigin } | undefined {
  const read = <Value>(name: string): Value | undefined =>
    ignoreErrors(() => decodeLine<Value>(readFileSync(join(attemptDirectory(home, attempt), name), 'utf8')));
  const header = read<{ by: SaveOrigin }>('header');
  const setup = read<AttemptSetup>('setup');
  return header && setup && { lab: setup.template, by: header.by };
}
