// Decodes and validates a KubeSchedulerConfiguration (upstream: pkg/scheduler/apis/config/validation).

import type { Json } from '#lib/json.ts';
import type { DeclaredConfig } from '#lib/settings/index.ts';
import { duplicate, type FieldError, FieldPath, invalidValue, required } from '../apimachinery/fieldErrors.ts';
import { decodeConfig } from './decode.ts';
import { throwIfInvalid } from './errors.ts';

const validatePercentage = ({ percentageOfNodesToScore: value = 0 }: Json, at: FieldPath): FieldError[] =>
  value < 0 || value > 100
    ? [invalidValue(at.child('percentageOfNodesToScore'), value, 'not in valid range [0-100]')]
    : [];

function validateProfiles(profiles: readonly Json[]): FieldError[] {
  return profiles.flatMap((profile, i) => {
    const at = FieldPath.root('profiles').index(i);
    const { schedulerName } = profile;
    // Only a single profile gets the default name.
    const isUnnamed = schedulerName === '' || (schedulerName === undefined && profiles.length > 1);
    const isDuplicate = !isUnnamed && profiles.findIndex((other) => other.schedulerName === schedulerName) < i;
    return [
      ...(isUnnamed ? [required(at.child('schedulerName'))] : []),
      ...validatePercentage(profile, at),
      ...(isDuplicate ? [duplicate(at.child('schedulerName'), schedulerName)] : []),
    ];
  });
}

export function decodeSchedulerConfig(text: string): DeclaredConfig<'kube-scheduler'> {
  const config = decodeConfig(text, 'KubeSchedulerConfiguration');
  const { parallelism = 16, profiles = [] } = config;
  throwIfInvalid([
    ...(parallelism > 0
      ? []
      : [invalidValue('parallelism', parallelism, 'should be an integer value greater than zero')]),
    ...validateProfiles(profiles),
    ...validatePercentage(config, FieldPath.root()),
  ]);
  return config;
}
