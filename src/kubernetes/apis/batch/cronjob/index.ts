// CronJob: creates Jobs on a schedule.

import { isTimeZone } from '#lib/go/timeZoneNames.ts';
import type { Json } from '#lib/json.ts';
import {
  type FieldError,
  type FieldPath,
  invalidValue,
  notSupported,
  FieldPath as Path,
  required,
  specPath,
} from '../../../apimachinery/fieldErrors.ts';
import { formatLabelSelector } from '../../../apimachinery/labels.ts';
import { containerCells } from '../../core/pod/columns.ts';
import { applyTemplateDefaults, setDefaults } from '../../core/pod/defaults.ts';
import { workloadWarnings } from '../../core/pod/warnings.ts';
import type { Kind, TableContext, TableRowCell } from '../../kind.ts';
import { validateNonNegative, validateOneOf } from '../../support/checks.ts';
import { ageOf, formatTimeSince } from '../../support/columns.ts';
import type { CronJob } from '../../types.ts';
import { toGoSelector } from '../../validation/labels.ts';
import { jobSpecWarnings, validateJobSpec } from '../job/validation.ts';
import { scheduleError } from './schedule.ts';

/** Reserves 11 characters for the suffix, the scheduled time in minutes, that is appended to each Job name. */
const maxNameLength = 52;

const zoneWarning =
  'cannot use TZ or CRON_TZ in spec.spec.schedule, use timeZone instead, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details';

/** TZ or CRON_TZ in a schedule is allowed only if the old object already had it. */
function validateSchedule(at: FieldPath, spec: Json, old: Json): FieldError[] {
  const schedule: string = spec.schedule ?? '';
  if (!schedule) return [required(at)];

  const errors: FieldError[] = [];
  const wrong = scheduleError(schedule);
  if (wrong) errors.push(invalidValue(at, schedule, wrong));
  if (!schedule.includes('TZ')) return errors;
  if (!old?.schedule?.includes('TZ'))
    return [...errors, invalidValue(at, schedule, 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead')];

  return spec.timeZone === undefined
    ? errors
    : [...errors, invalidValue(at, schedule, 'cannot use both timeZone field and TZ or CRON_TZ in schedule')];
}

function validateTimeZone(at: FieldPath, zone: string | undefined): FieldError[] {
  if (zone === undefined) return [];
  if (zone === '') return [invalidValue(at, zone, 'timeZone must be nil or non-empty string')];
  const local =
    zone.toLowerCase() === 'local'
      ? [invalidValue(at, zone, 'timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones')]
      : [];
  if (zone === 'Local') return local;
  if (local.length > 0) return [...local, invalidValue(at, zone, `unknown time zone ${zone}`)];
  return isTimeZone(zone) ? [] : [invalidValue(at, zone, `unknown time zone ${zone}`)];
}

function validateJobTemplate(at: FieldPath, template: Json): FieldError[] {
  const spec = template?.spec ?? {};
  const errors = validateJobSpec(at.child('spec'), spec);
  if (spec.selector)
    errors.push(
      invalidValue(at.child('spec', 'selector'), toGoSelector(spec.selector), '`selector` will be auto-generated'),
    );
  if (spec.manualSelector)
    errors.push(notSupported(at.child('spec', 'manualSelector'), spec.manualSelector, ['nil', 'false']));
  return errors;
}

function validateSpec(spec: Json, old?: Json): FieldError[] {
  return [
    ...validateSchedule(specPath.child('schedule'), spec, old),
    ...validateNonNegative(specPath.child('startingDeadlineSeconds'), spec.startingDeadlineSeconds),
    ...(old && old.timeZone === spec.timeZone ? [] : validateTimeZone(specPath.child('timeZone'), spec.timeZone)),
    ...validateOneOf(specPath.child('concurrencyPolicy'), spec.concurrencyPolicy, ['Allow', 'Forbid', 'Replace']),
    ...validateJobTemplate(specPath.child('jobTemplate'), spec.jobTemplate),
    ...validateNonNegative(specPath.child('successfulJobsHistoryLimit'), spec.successfulJobsHistoryLimit),
    ...validateNonNegative(specPath.child('failedJobsHistoryLimit'), spec.failedJobsHistoryLimit),
  ];
}

function validateCronJob({ metadata, spec }: Json): FieldError[] {
  const errors = validateSpec(spec);
  const tooLong = (metadata.name ?? '').length > maxNameLength;
  return tooLong
    ? [
        ...errors,
        invalidValue(
          Path.root('metadata').child('name'),
          metadata.name,
          `must be no more than ${maxNameLength} characters`,
        ),
      ]
    : errors;
}

/** The name length is not checked on update. */
const validateCronJobUpdate = (cronJob: Json, old: Json): FieldError[] => validateSpec(cronJob.spec, old.spec);

function cronJobRow(cronJob: CronJob, { now }: TableContext): TableRowCell[] {
  const { spec, status = {} } = cronJob;
  return [
    cronJob.metadata.name,
    spec.schedule,
    spec.timeZone ?? '<none>',
    spec.suspend === undefined ? '<unset>' : spec.suspend ? 'True' : 'False',
    (status.active ?? []).length,
    status.lastScheduleTime ? formatTimeSince(status.lastScheduleTime, now) : '<none>',
    ageOf(cronJob, now),
    ...containerCells(spec.jobTemplate?.spec?.template),
    formatLabelSelector(spec.jobTemplate?.spec?.selector),
  ];
}

export const cronJob: Kind<CronJob> = {
  resource: 'cronjobs.batch',
  generation: 'spec',
  podTemplate: ['spec', 'jobTemplate', 'spec', 'template'],
  applyDefaults: (object) => {
    object.spec ??= {};
    object.spec.concurrencyPolicy ||= 'Allow';
    setDefaults(object.spec, { suspend: false, successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1 });
    applyTemplateDefaults(object.spec.jobTemplate?.spec?.template);
  },
  validate: validateCronJob,
  validateUpdate: validateCronJobUpdate,
  validateUpdateOnly: true,
  warnings: (object, old) => [
    ...(old && object.metadata.generation === old.metadata.generation
      ? []
      : jobSpecWarnings('spec.jobTemplate.spec', object.spec.jobTemplate?.spec)),
    ...workloadWarnings(object, old, ['spec', 'jobTemplate', 'spec', 'template']),
    ...(old && object.spec.schedule.includes('TZ') ? [zoneWarning] : []),
  ],
  row: cronJobRow,
};
