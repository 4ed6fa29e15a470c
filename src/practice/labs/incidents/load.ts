// Loads the applications, faults and distractions of incidents. Every error is reported with its file, line and column.
import { errorMessage } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import type { JsonSchema } from '../checks/kind.ts';
import { PositionedYaml } from '../positionedYaml.ts';
import { releasePlaceholdersOf } from '../release.ts';
import { type Skill, validateSkillIds } from '../skills.ts';
import { type SchemaViolation, validateAgainstSchema } from '../validate.ts';
import { placeholderNamesIn } from '../values.ts';
import { commonPlaceholders, supportsFault } from './draw.ts';
import { type FaultLayer, layerSkills } from './layers.ts';
import { observations } from './observations.ts';
import { applicationSchema, distractionSchema, faultSchema } from './schema.ts';
import type { Distraction, Fault, IncidentApplication } from './types.ts';

function parseFile(file: string, source: string, schema: JsonSchema): PositionedYaml {
  const document = new PositionedYaml(file, source);
  document.throwIfInvalid(validateAgainstSchema(schema, document.value));
  document.requireFileName('id');
  return document;
}

function validateRegExp(pattern: string, path: SchemaViolation['path']): SchemaViolation[] {
  try {
    new RegExp(pattern);
    return [];
  } catch (error) {
    return [{ path, message: errorMessage(error) }];
  }
}

const validatePattern = (value: Json, key: string): SchemaViolation[] =>
  validateRegExp(value[key].pattern, [key, 'pattern']);

const validateFieldRules = (fault: Fault, key: 'mayChange' | 'mustKeep'): SchemaViolation[] =>
  fault[key].flatMap(({ field, to = '' }, i) => [
    ...validateRegExp(field, [key, i, 'field']),
    ...validateRegExp(to, [key, i, 'to']),
  ]);

const validateVerdicts = ({ candidates }: Fault): SchemaViolation[] =>
  Object.entries(candidates)
    .filter(([, verdict]) => Object.keys(verdict).length !== 1)
    .map(([kind]) => ({ path: ['candidates', kind], message: 'must have either right or wrong' }));

function validateObservation({ symptom, observed }: Fault): SchemaViolation[] {
  const observation = observations[observed.as];
  if (observation.symptom !== symptom)
    return [{ path: ['observed', 'as'], message: `belongs to the symptom ${observation.symptom}` }];
  const needsSubject = observation.text.includes('__SUBJECT__');
  if (needsSubject === (observed.subject !== undefined)) return [];
  return [{ path: ['observed'], message: `${observed.as} ${needsSubject ? 'needs a' : 'has no'} subject` }];
}

/** Reports the placeholders that one of the applications does not define in every set of names. */
function validatePlaceholders(value: Json, applications: readonly IncidentApplication[]): SchemaViolation[] {
  return Object.keys(value).flatMap((key) =>
    [...new Set(placeholderNamesIn(JSON.stringify(value[key])))].flatMap((name) => {
      const lacking = applications.find(
        (application) =>
          !releasePlaceholdersOf(application).includes(name) &&
          application.names.some((set) => set[name] === undefined),
      );
      if (!lacking || commonPlaceholders.includes(name)) return [];
      return [{ path: [key], message: `__${name.toUpperCase()}__ is not defined by the application ${lacking.id}` }];
    }),
  );
}

export function loadIncidentApplication(file: string, source: string): IncidentApplication {
  const document = parseFile(file, source, applicationSchema);
  const application: IncidentApplication = { isolated: [], ...document.value };
  document.throwIfInvalid([
    ...validatePattern(application, 'request'),
    ...validatePattern(application, 'data'),
    ...validatePlaceholders(application, [application]),
  ]);
  return application;
}

export function loadFault(
  file: string,
  source: string,
  applications: readonly IncidentApplication[],
  knownSkills?: readonly Skill[],
): Fault {
  const document = parseFile(file, source, faultSchema);
  const skills = layerSkills[document.value.layer as FaultLayer];
  const fault: Fault = {
    skills,
    needs: [],
    changes: [],
    keep: [],
    mayAllow: [],
    mayChange: [],
    mustKeep: [],
    also: [],
    wrong: [],
    temporary: [],
    candidates: {},
    ...document.value,
  };
  const suitable = applications.filter((application) => supportsFault(application, fault));
  document.throwIfInvalid([
    ...(suitable.length === 0 ? [{ path: ['needs'], message: 'no application has all of these features' }] : []),
    ...validateSkillIds(document.value, knownSkills),
    ...validatePattern(fault, 'evidence'),
    ...validateFieldRules(fault, 'mayChange'),
    ...validateFieldRules(fault, 'mustKeep'),
    ...validateObservation(fault),
    ...validateVerdicts(fault),
    ...validatePlaceholders(fault, suitable),
  ]);
  return fault;
}

export function loadDistraction(
  file: string,
  source: string,
  applications: readonly IncidentApplication[],
): Distraction {
  const document = parseFile(file, source, distractionSchema);
  document.throwIfInvalid(validatePlaceholders(document.value, applications));
  return document.value;
}
