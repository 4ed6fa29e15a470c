// Loads a lab from its directory or its single file. Every error is reported with its file, line and column.

import { QuoteError } from '#lib/formats/shellWords.ts';
import { isObject, type Json } from '#lib/json.ts';
import { maxPageBytes } from '#lib/limits.ts';
import { checkCelType } from './cel.ts';
import { checkKinds, getCheckKind } from './checks/index.ts';
import type { CheckSpec } from './checks/kind.ts';
import { createSafeguardsCheck } from './checks/safeguards/spec.ts';
import { createTargetResolver } from './checkTargets.ts';
import { expandDifference } from './difference.ts';
import { resolveHomePaths } from './homePaths.ts';
import { extractLabels } from './items/labels.ts';
import { findUnlinkedItems, linkHints, validateItems } from './items/links.ts';
import { linkSymptoms, validatePassages } from './items/passages.ts';
import type { Lab, PlaceholderValues } from './lab.ts';
import {
  isSingleFileLab,
  type LabFiles,
  locateLabFile,
  parseLabDocument,
  validateEmbeddedFiles,
  withEmbeddedFiles,
} from './labFiles.ts';
import { defaultsForLab, findMissingKeys, validateNames } from './ownLab.ts';
import type { DocsPage } from './pages/page.ts';
import { LabError, type PositionedYaml } from './positionedYaml.ts';
import { findSetupStepError, type PreparationError } from './prepare.ts';
import { canGradeOnRealCluster, getSubstituteCheck } from './realClusterChecks.ts';
import { declaredReleaseOf, describeUndefinedPlaceholder, releasePlaceholdersOf, releaseValuesOf } from './release.ts';
import { checkKindNames, checkSchema, difficultiesByName, outerLabSchema } from './schema.ts';
import { type Skill, validateSkillIds } from './skills.ts';
import {
  listRawPages,
  validateReferences,
  validateTutorialSteps,
  withCheckDefaults,
  withStepDefaults,
} from './steps/load.ts';
import { type SchemaValuePath, type SchemaViolation, validateAgainstSchema } from './validate.ts';
import { definedPlaceholders, validateValues } from './valueLists.ts';
import { drawValues, fillPlaceholders, findPlaceholders, placeholderNamesIn } from './values.ts';

/**
 * Loads a built-in lab. `directory` is the lab's directory as shown in errors: `labs/<domain>/<lab>`. `pages` lists the
 * documentation pages, and `skills` the skills, if available.
 */
export function loadLab(
  directory: string,
  texts: LabFiles,
  pages?: readonly DocsPage[],
  skills?: readonly Skill[],
): Lab {
  return parseLab(directory, texts, { pages, skills, isBuiltIn: true }).lab;
}

/**
 * Loads a user's lab, which needs only what it takes to run. The other rules of `loadLab` become warnings. For a lab in a
 * single file, `directory` is the name of that file.
 */
export const loadOwnLab = (
  directory: string,
  texts: LabFiles,
  pages?: readonly DocsPage[],
  skills?: readonly Skill[],
): LoadedLab => parseLab(directory, texts, { pages, skills, isBuiltIn: false });

interface LoadedLab {
  lab: Lab;
  warnings: string[];
}

interface LabSurroundings {
  pages: readonly DocsPage[] | undefined;
  skills: readonly Skill[] | undefined;
  isBuiltIn: boolean;
}

const markAsWarning = (fault: string): string => fault.replace(/^(.*?(?::\d+:\d+)?): /, '$1: warning: ');

function parseLab(directory: string, sources: LabFiles, { pages, skills, isBuiltIn }: LabSurroundings): LoadedLab {
  const document = parseLabDocument(directory, sources);
  const { value } = document;
  const texts = withEmbeddedFiles(sources, value);
  const describe = (faults: readonly SchemaViolation[]): string[] =>
    faults.map((fault) => document.describeViolation(fault));
  const own = describe([...validateLab(value, texts, isBuiltIn), ...validateEmbeddedFiles(value, sources)]);
  const isSingleTask = isObject(value) && !hasSteps(value);
  const editorial = [
    ...describe([
      ...(isSingleTask ? findMissingKeys(value, isBuiltIn) : []),
      // A browser or a mail program can rename a single file.
      ...(own.length === 0 && !isSingleFileLab(texts) ? validateNames(value, directory, isBuiltIn) : []),
      ...(own.length === 0 && !hasSteps(value) ? [...findUnlinkedItems(value), ...validatePassages(value, pages)] : []),
      ...validatePageIds(value, pages),
      ...validateSkillIds(value, skills),
    ]),
    ...(hasSteps(value) ? [] : validateLabFiles(directory, texts)),
  ];
  const errors = [
    ...(own.length > 0 ? own : validatePlaceholders(value, directory, sources, document)),
    ...(isBuiltIn ? editorial : []),
  ];
  if (errors.length > 0) throw new LabError(errors);

  const built = resolveHomePaths(buildLab(value, directory, texts));
  const { lab, problems } = extractLabels(isBuiltIn ? withSafeguards(built) : built);
  const invalidLabels = problems.map(({ script, message }) => `${directory}: ${script}: ${message}`);
  if (isBuiltIn && invalidLabels.length > 0) throw new LabError(invalidLabels);

  return { lab, warnings: [...editorial, ...invalidLabels].map(markAsWarning) };
}

const withSafeguards = (lab: Lab): Lab =>
  lab.steps ? lab : { ...lab, checks: [...lab.checks, createSafeguardsCheck(lab.mayDisable)] };

function buildLab(value: Json, directory: string, texts: LabFiles): Lab {
  const files = filesUnder(texts, 'files/');
  const resolveTargets = createTargetResolver(Object.values(files), value.namespace);
  const common = {
    profile: 'standard',
    ...defaultsForLab(
      isSingleFileLab(texts) ? `/${directory.replace(/(?<=.)\.ya?ml(\.txt)?$/i, '')}` : directory,
      value,
    ),
    ...value,
    ...(typeof value.difficulty === 'string' && { difficulty: difficultiesByName[value.difficulty] }),
    files,
  };
  if (hasSteps(value))
    return {
      ...common,
      ...(value.kind === 'tutorial' && value.profile !== undefined && { hasOwnCluster: true }),
      steps: value.steps
        .map(withStepDefaults)
        .map((step: Json) => ({ ...step, checks: step.checks.map(resolveTargets) })),
    };

  const checks = withCheckDefaults(value.checks).map(resolveTargets);
  return {
    ...common,
    ...linkHints(common.hints, checks),
    ...linkSymptoms(common.symptoms, checks),
    checks,
    solution: texts['solution.sh'] ?? '',
    wrong: loadScripts(directory, texts, 'wrong/'),
    also: loadScripts(directory, texts, 'also/'),
  };
}

/** A script that is written as a difference gets the name that its whole text would have. */
function loadScripts(directory: string, texts: LabFiles, prefix: string): Record<string, string> {
  const scripts = Object.entries(filesUnder(texts, prefix)).map(([name, text]): [string, string] =>
    isDifference(name)
      ? [
          name.replace(/yaml$/, 'sh'),
          expandDifference(`${directory}/${prefix}${name}`, text, texts['solution.sh'] ?? ''),
        ]
      : [name, text],
  );
  const duplicate = scripts.find(([name], i) => scripts.findIndex(([other]) => other === name) < i)?.[0];
  if (duplicate) throw new LabError([`${directory}/${prefix}${duplicate}: a .yaml file has the same name`]);
  return Object.fromEntries(scripts);
}

const isDifference = (name: string): boolean => name.endsWith('.yaml');

const hasSteps = (value: Json): boolean => value?.steps !== undefined;

const filesUnder = (texts: LabFiles, prefix: string): Record<string, string> =>
  Object.fromEntries(
    Object.entries(texts).flatMap(([path, text]) =>
      path.startsWith(prefix) ? [[path.slice(prefix.length), text]] : [],
    ),
  );

const validatePageIds = (value: Json, known: readonly DocsPage[] | undefined): SchemaViolation[] =>
  known && Array.isArray(value?.pages)
    ? value.pages.flatMap((id: Json, i: number): SchemaViolation[] =>
        known.some((page) => page.id === id)
          ? []
          : [{ path: ['pages', i], message: `there is no documentation page "${id}"` }],
      )
    : [];

function validateLabFiles(directory: string, texts: LabFiles): string[] {
  const errors: string[] = [];
  const solution = texts['solution.sh'];
  if (isSingleFileLab(texts)) return solution ? [] : [`${directory}: the lab has no solution`];
  if (!solution?.trim())
    errors.push(
      solution === undefined
        ? `${directory}: solution.sh is missing`
        : `${directory}/solution.sh:1:1: the file is empty`,
    );
  if (Object.keys(filesUnder(texts, 'wrong/')).filter((name) => name.endsWith('.sh') || isDifference(name)).length < 2)
    errors.push(`${directory}: wrong/ must contain at least two wrong answers`);
  return errors;
}

function validateLab(value: Json, texts: LabFiles, isBuiltIn: boolean): SchemaViolation[] {
  const isTutorial = value?.kind === 'tutorial';
  const outside = validateAgainstSchema(outerLabSchema(hasSteps(value), isTutorial), value);
  if (outside.length > 0) return outside;
  const pages = listRawPages(value);
  const checkLists: [Json[], SchemaValuePath][] = hasSteps(value)
    ? pages.flatMap(([{ checks }, path]) => (checks ? [[withCheckDefaults(checks), [...path, 'checks']]] : []))
    : [[isBuiltIn ? value.checks : withCheckDefaults(value.checks), ['checks']]];
  const checks = checkLists.flatMap(([list, path]) =>
    list.flatMap((check, i) => validateCheck(check, [...path, i], value)),
  );
  return checks.length > 0
    ? checks
    : [
        ...validateAnywhere(value),
        ...(hasSteps(value) ? [] : validateItems(value)),
        ...checkLists.flatMap(([list, path]) => validateCheckList(list, path)),
        ...validatePageSize(value.task, ['task']),
        ...pages.flatMap(([page, path]) => validatePageSize(page.text, [...path, 'text'])),
        ...validateReferences(value, texts),
        ...validateSetupSteps(value.prepare, ['prepare']),
        ...(isTutorial
          ? [
              ...validateTutorialSteps(value),
              ...['cleanup', 'reset'].flatMap((key) => validateSetupSteps(value[key], [key])),
            ]
          : []),
        ...pages.flatMap(([page, path]) => validateSetupSteps(page.prepare, [...path, 'prepare'])),
      ];
}

/** Validates one check. `shape` provides the value lists for its placeholders. */
export function validateCheck(
  check: Json,
  path: SchemaValuePath,
  shape: Pick<Lab, 'values' | 'kubernetes'>,
): SchemaViolation[] {
  const schema = checkSchema(check.kind);
  if (!schema)
    return [
      {
        path: check.kind === undefined ? path : [...path, 'kind'],
        message: `kind must be one of ${checkKindNames().join(', ')}`,
      },
    ];

  const errors = validateAgainstSchema(schema, check, path);
  if (errors.length > 0) return errors;

  const drawn = { ...releaseValuesOf(declaredReleaseOf(shape)), ...drawValues({ id: '', ...shape }, 0) };
  const filled = fillPlaceholders(check, drawn);

  // An undefined placeholder is reported separately.
  const messages =
    placeholderNamesIn(JSON.stringify(filled)).length > 0 ? [] : getCheckKind(check.kind).validate?.(filled);
  return [
    ...(messages ?? []).map((message) => ({ path, message })),
    ...validateExpressions(check, path, drawn),
    ...validateSubstitute(check, [...path, 'onRealCluster'], drawn),
  ];
}

function validateSubstitute(check: CheckSpec, path: SchemaValuePath, drawn: PlaceholderValues): SchemaViolation[] {
  const substitute = getSubstituteCheck(check);
  if (!substitute) return [];
  if (canGradeOnRealCluster(check))
    return [{ path, message: 'has no effect, because a real cluster grades this check' }];
  if (substitute.weight === 0) return [{ path, message: 'requires a weight of at least 2' }];
  return validateExpressions(substitute, path, drawn);
}

/** Validates that every CEL expression type-checks and that every condition is boolean. */
function validateExpressions(
  check: CheckSpec & { with?: object },
  path: SchemaValuePath,
  drawn: PlaceholderValues,
): SchemaViolation[] {
  const kind = checkKinds.find((candidate) => candidate.kind === check.kind);
  const variables = [...Object.keys(check.with ?? {}), ...(kind?.variables?.(check) ?? [])];
  return (kind?.expressions?.(check) ?? []).flatMap((expression) => {
    const place = pathTo(check, expression);
    const text = fillPlaceholders(expression, drawn);
    // An undefined placeholder is reported separately.
    if (placeholderNamesIn(text).length > 0) return [];
    const found = checkCelType(text, variables);
    if ('fault' in found) return [{ path: [...path, ...place], message: `CEL: ${found.fault}` }];
    const isCondition = ['that', 'where', 'waitsWhile'].includes(String(place.at(-1)));
    return isCondition && !['bool', 'dyn'].includes(found.type)
      ? [{ path: [...path, ...place], message: `CEL: the expression has type ${found.type}, but must be a bool` }]
      : [];
  });
}

/** The path at which a string occurs in a value. */
function pathTo(value: Json, text: string): SchemaValuePath {
  if (value === null || typeof value !== 'object') return [];
  for (const [key, child] of Object.entries(value)) {
    const step = Array.isArray(value) ? Number(key) : key;
    if (child === text) return [step];
    const rest = pathTo(child, text);
    if (rest.length > 0) return [step, ...rest];
  }
  return [];
}

function validateAnywhere({ checks, anywhere, host, login, hostFiles, prepare = [] }: Json): SchemaViolation[] {
  const errors: SchemaViolation[] = [];
  const needsHost =
    (host ?? login ?? hostFiles) !== undefined || prepare.some((line: string) => line.startsWith('ssh '));
  if (anywhere && (needsHost || !checks.some(canGradeOnRealCluster)))
    errors.push({
      path: ['anywhere'],
      message: `the lab cannot run on a real cluster: ${needsHost ? 'it needs access to a host' : 'none of its checks can be graded there'}`,
    });
  return errors;
}

function validateCheckList(checks: readonly Json[], path: SchemaValuePath): SchemaViolation[] {
  const errors: SchemaViolation[] = [];
  const sum = checks.reduce((total: number, { weight }: Json) => total + weight, 0);
  if (sum !== 100) errors.push({ path, message: `the weights add up to ${sum}, but must add up to 100` });
  const ids: string[] = checks.map(({ id }: Json) => id);
  ids.forEach((id, i) => {
    if (ids.indexOf(id) !== i) errors.push({ path: [...path, i, 'id'], message: `duplicate check id "${id}"` });
  });
  return errors;
}

/** Every placeholder must be defined in `values`, and every value must be used. */
function validatePlaceholders(value: Json, directory: string, texts: LabFiles, document: PositionedYaml): string[] {
  const known = [...definedPlaceholders(value.values).map(({ name }) => name), ...releasePlaceholdersOf(value)];
  const unknown = Object.entries(texts).flatMap(([file, text]) =>
    findPlaceholders(text).flatMap(({ name, at }) =>
      known.includes(name)
        ? []
        : [`${locateLabFile(directory, file)}:${formatPosition(text, at)}: ${describeUndefinedPlaceholder(name)}`],
    ),
  );
  const used = new Set(Object.values(texts).flatMap(placeholderNamesIn));
  return [
    ...unknown,
    ...validateValues(value.values, used, ['values']).map((fault) => document.describeViolation(fault)),
  ];
}

/** Formats an offset in a string as `line:column`. */
function formatPosition(text: string, at: number): string {
  const before = text.slice(0, at);
  return `${before.split('\n').length}:${before.length - before.lastIndexOf('\n')}`;
}

const validatePageSize = (text: string | undefined, path: SchemaValuePath): SchemaViolation[] =>
  Buffer.byteLength(text ?? '') > maxPageBytes ? [{ path, message: `must be at most ${maxPageBytes / 1024} KiB` }] : [];

/** Validates setup steps: each must parse and start with a known command. */
export const validateSetupSteps = (lines: readonly string[] = [], path: SchemaValuePath): SchemaViolation[] =>
  lines.flatMap((line, i): SchemaViolation[] => {
    try {
      const message = findSetupStepError(line);
      return message ? [{ path: [...path, i], message }] : [];
    } catch (error) {
      if (error instanceof QuoteError) return [{ path: [...path, i], message: error.message }];
      throw error;
    }
  });

/** Formats the error of a failed setup step with its position in lab.yaml. */
export function formatSetupError(
  { index, owner = [], message }: PreparationError,
  directory: string,
  texts: LabFiles,
): string {
  const path = [...owner, 'prepare', ...(index === undefined ? [] : [index])];
  return formatLabViolation({ path, message }, directory, texts);
}

/** Prefixes a message with its position in lab.yaml. */
export const formatLabViolation = (violation: SchemaViolation, directory: string, texts: LabFiles): string =>
  parseLabDocument(directory, texts).describeViolation(violation);
