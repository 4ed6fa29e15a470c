// Event validation: legacy rules for all Events, and strict rules for the events.k8s.io API.

import { deepEqual, type Json } from '#lib/json.ts';
import { type FieldError, FieldPath, invalidValue, required } from '../../../apimachinery/fieldErrors.ts';
import { validateDns1123Subdomain, validateImmutableField, validateQualifiedName } from '../../support/checks.ts';

const limits = { reportingInstance: 128, action: 128, reason: 128, message: 1024 };

/** Validates a length-limited string, which is required unless it is the message. */
function bounded(field: keyof typeof limits, value = ''): FieldError[] {
  const missing = field !== 'message' && value === '' ? [required(field)] : [];
  return value.length > limits[field]
    ? [...missing, invalidValue(field, '', `can have at most ${limits[field]} characters`)]
    : missing;
}

/** `controller` is the name of the reporting controller field in this API version. */
function validateLegacyRules(event: Json, controller: string): FieldError[] {
  const own: string = event.metadata.namespace ?? '';
  const subject: string = event.involvedObject?.namespace ?? '';
  const misplaced = [
    invalidValue(FieldPath.root('involvedObject').child('namespace'), subject, 'does not match event.namespace'),
  ];
  const where = validateDns1123Subdomain(FieldPath.root('namespace'), own);
  if (!event.eventTime) {
    const fits = subject === '' ? own === '' || own === 'default' : own === subject;
    return [...(fits ? [] : misplaced), ...where];
  }
  const reporter: string = event.reportingComponent ?? '';
  return [
    ...(subject === '' && own !== 'default' && own !== 'kube-system' ? misplaced : []),
    ...(reporter ? [] : [required(controller)]),
    ...validateQualifiedName(FieldPath.root(controller), reporter),
    ...bounded('reportingInstance', event.reportingInstance),
    ...bounded('action', event.action),
    ...bounded('reason', event.reason),
    ...bounded('message', event.message),
    ...where,
  ];
}

export const validateEvent = (event: Json): FieldError[] => validateLegacyRules(event, 'reportingComponent');

function validateSeries({ series }: Json): FieldError[] {
  if (!series) return [];
  return [
    ...((series.count ?? 0) < 2 ? [invalidValue('series.count', '', 'should be at least 2')] : []),
    ...(series.lastObservedTime ? [] : [required('series.lastObservedTime')]),
  ];
}

const unset = ['firstTimestamp', 'lastTimestamp', 'count', 'source'];
const isSet = (value: Json): boolean =>
  Boolean(value) && (typeof value !== 'object' || Object.values(value).some(Boolean));

/** Validates an Event created through events.k8s.io, after conversion to its stored form. */
export function validateEventStrict(event: Json): FieldError[] {
  return [
    ...validateLegacyRules(event, 'reportingController'),
    ...validateSeries(event),
    ...(event.eventTime ? [] : [required('eventTime')]),
    ...(event.type === 'Normal' || event.type === 'Warning'
      ? []
      : [invalidValue('type', '', `has invalid value: ${event.type ?? ''}`)]),
    ...unset.filter((field) => isSet(event[field])).map((field) => invalidValue(field, '', 'needs to be unset')),
  ];
}

const immutableFields = [
  'involvedObject',
  'reason',
  'message',
  'source',
  'firstTimestamp',
  'lastTimestamp',
  'count',
  'type',
  'eventTime',
  'action',
  'related',
  'reportingComponent',
  'reportingInstance',
];

export function validateEventUpdateStrict(event: Json, old: Json): FieldError[] {
  return [
    ...validateLegacyRules(event, 'reportingController'),
    ...(deepEqual(event.series, old.series) ? [] : validateSeries(event)),
    ...immutableFields.flatMap((field) =>
      validateImmutableField(
        FieldPath.root(field === 'reportingComponent' ? 'reportingController' : field),
        event[field],
        old[field],
      ),
    ),
  ];
}
