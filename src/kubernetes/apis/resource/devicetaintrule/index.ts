// DeviceTaintRule: taints the devices that match a selector, without a change to their ResourceSlices.
import { formatTime } from '../../../apimachinery/object.ts';
import type { Kind } from '../../kind.ts';
import { ageOf, formatTimeSince } from '../../support/columns.ts';
import type { DeviceTaintRule } from '../../types.ts';
import { validateDeviceTaintRule } from './validation.ts';

export const deviceTaintRule: Kind<DeviceTaintRule> = {
  resource: 'devicetaintrules.resource.k8s.io',
  generation: 'spec',
  prepareForCreate: ({ spec: { taint } }, { now }) => {
    taint.timeAdded ??= formatTime(now);
  },
  // Tolerations count from the time at which the taint got its current effect.
  prepareForUpdate: ({ spec: { taint } }, { spec: { taint: old } }, { now }) => {
    if (!taint.timeAdded || (taint.effect !== old.effect && taint.timeAdded === old.timeAdded))
      taint.timeAdded = formatTime(now);
  },
  validate: validateDeviceTaintRule,
  row: (rule, { now }) => {
    const { key, value = '', effect, timeAdded } = rule.spec.taint;
    return [rule.metadata.name, key, value, effect, formatTimeSince(timeAdded, now), ageOf(rule, now)];
  },
};
