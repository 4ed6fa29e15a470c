// Refuses what Kustomize can do and the lab cannot, instead of building other objects.
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import type { KubectlEnvironment } from '../environment.ts';
import { CommandError } from '../errors.ts';

export function refuse(environment: KubectlEnvironment, subject: string, alternative = ''): never {
  environment.noteLimit?.(formatLimitNotice(subject, alternative));
  throw new CommandError(`${subject} is not supported`);
}
