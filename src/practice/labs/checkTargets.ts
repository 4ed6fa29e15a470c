// Completes the targets of a lab's checks when it is loaded, and finds those that match nothing after its setup.
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import { didYouMean } from '#lib/formats/editDistance.ts';
import { isObject, type Json, mapValues } from '#lib/json.ts';
import { catchApiErrors } from './checks/apiErrors.ts';
import { getCheckKind } from './checks/index.ts';
import type { CheckSpec } from './checks/kind.ts';
import { recordSelections } from './checks/protection/compare.ts';
import type { ProtectedSelection } from './checks/protection/spec.ts';
import { listIfAvailable } from './checks/scope.ts';
import { type CheckTarget, describeTarget, listTargetObjects } from './checks/target.ts';
import type { UnchangedSpec } from './checks/unchanged.ts';
import { withoutComments } from './difference.ts';
import { createCheckFileReader } from './grade.ts';
import { givenFilesOf, type Lab } from './lab.ts';
import type { LabCluster } from './labCluster.ts';
import { createResourceResolver, describeCustomResource, findResource, listBuiltInResources } from './resourceNames.ts';
import type { SchemaValuePath, SchemaViolation } from './validate.ts';

type TargetedCheck = CheckSpec &
  Partial<CheckTarget> &
  Pick<UnchangedSpec, 'objects'> & { with?: Record<string, CheckTarget> };

/**
 * Returns a function that gives the targets of a check their full resource names, and a single named object the lab's
 * namespace. `absent`, `history`, `when` and selections search all namespaces for a name, and must keep doing so.
 */
export function createTargetResolver(texts: readonly string[], namespace = 'default'): (check: Json) => Json {
  const resolveResource = createResourceResolver(texts);
  const resolve = <Target extends Partial<CheckTarget>>(target: Target, isLookup: boolean): Target => {
    const found = target.resource === undefined ? undefined : resolveResource(target.resource);
    if (!found) return target;
    const needsNamespace = isLookup && found.namespaced && target.name !== undefined && !target.when;
    return { ...target, resource: found.name, ...(needsNamespace && { namespace: target.namespace ?? namespace }) };
  };
  const resolveException = (text: string): string =>
    text.replace(/^[^/]+(?=\/)/, (type) => {
      const name = resolveResource(type)?.name ?? type;
      return name.split('.')[0] === type ? type : name;
    });
  const resolveSelection = (selection: ProtectedSelection): ProtectedSelection => ({
    ...resolve(selection, false),
    ...(selection.except && { except: selection.except.map(resolveException) }),
  });
  return (check: TargetedCheck) => ({
    ...resolve(check, !['absent', 'history'].includes(check.kind)),
    ...(check.with && { with: mapValues(check.with, (target) => resolve(target, check.kind !== 'history')) }),
    ...(check.objects && { objects: check.objects.map(resolveSelection) }),
  });
}

/** Its path starts at the list of checks. */
export type TargetProblem = SchemaViolation & { isError?: true };

const listTargets = (check: TargetedCheck): [Partial<CheckTarget>, SchemaValuePath][] => [
  [check, []],
  ...Object.entries(check.with ?? {}).map(([name, target]): [CheckTarget, SchemaValuePath] => [target, ['with', name]]),
  ...(check.objects ?? []).map((target, i): [ProtectedSelection, SchemaValuePath] => [target, ['objects', i]]),
];

/** A type with a group may be missing because the user must install it. A name without a group can never be found. */
function findUnknownTypes(check: TargetedCheck, lab: Lab, world: LabCluster): TargetProblem[] {
  const definitions = listIfAvailable(world, 'customresourcedefinitions.apiextensions.k8s.io');
  const types = [...listBuiltInResources(), ...definitions.map(describeCustomResource)];
  const names = types.map(formatGroupResource);
  const resolveStatically = createResourceResolver(Object.values(lab.files));
  return listTargets(check).flatMap(([{ resource }, at]): TargetProblem[] => {
    if (resource === undefined || names.includes(resource)) return [];
    const path = [...at, 'resource'];
    const found = findResource(resource, types);
    if (found) return [{ path, message: `write "${formatGroupResource(found)}" for this resource`, isError: true }];

    const group = resource.replace(/^[^.]*\.?/, '');
    const message = `the cluster has no resource type "${resource}".${didYouMean(resource, [...names, ...types.map((type) => type.resource)])}`;
    if (group === '') return [{ path, message, isError: true }];

    const mayBeInstalled =
      resolveStatically(resource) || JSON.stringify([lab.solution, lab.task, lab.files]).includes(group);
    return mayBeInstalled && check.kind !== 'unchanged' ? [] : [{ path, message }];
  });
}

function findEmptyProtections(spec: UnchangedSpec, lab: Lab, world: LabCluster): TargetProblem[] {
  const { resource, name, path, paths = [], host, objects = [] } = spec;
  const report = (at: SchemaValuePath, subject: string): TargetProblem => ({
    path: at,
    message: `${subject} after the setup, so this check does not protect it`,
  });
  const problems: TargetProblem[] = [];
  if (resource !== undefined && path === undefined) {
    const names = listTargetObjects(world.client, { ...spec, resource }).map(({ metadata }) => metadata.name);
    if (name !== undefined && !names.includes(name)) {
      problems.push(report(['name'], `${describeTarget({ ...spec, resource })} does not exist`));
    } else if (names.length === 0) problems.push(report(['resource'], 'the selection is empty'));
  }

  const given = givenFilesOf(lab);
  const readFile = createCheckFileReader(world, (file) =>
    file.startsWith('/')
      ? createCheckFileReader(world, () => undefined)(file, 'base')
      : given[file.replace(/^\.\//, '')],
  );
  for (const [file, at] of [[path, ['path']], ...paths.map((each, i) => [each, ['paths', i]])] as [
    string | undefined,
    SchemaValuePath,
  ][])
    if (file !== undefined && readFile(file, host) === undefined)
      problems.push(report(at, `the file ${file} does not exist`));

  for (const [i, selection] of objects.entries()) {
    const isEmpty = !Object.values(recordSelections([selection], world))[0]?.some(({ hashes }) => hashes);
    if (isEmpty && !selection.forbidNew)
      problems.push({
        path: ['objects', i],
        message: `the selection is empty after the setup, so it protects nothing. Correct it, or add "forbidNew: true".`,
      });
  }

  return problems;
}

/** Lists the namespaces that a part of a check names, each with the path of the mapping that names it. */
function listNamedNamespaces(value: Json, path: SchemaValuePath = []): [string, SchemaValuePath][] {
  if (Array.isArray(value)) return value.flatMap((item, i) => listNamedNamespaces(item, [...path, i]));
  if (!isObject(value)) return [];
  const names = [value.namespace, /^system:serviceaccount:([^:]+):/.exec(value.user)?.[1]];
  return [
    ...names.flatMap((name): [string, SchemaValuePath][] =>
      typeof name === 'string' && name !== '*' ? [[name, path]] : [],
    ),
    ...Object.entries(value).flatMap(([key, child]) => listNamedNamespaces(child, [...path, key])),
  ];
}

/** A namespace that the solution names may be one that the user creates, but then it has nothing to keep unchanged. */
function findMissingNamespaces(check: CheckSpec, lab: Lab, world: LabCluster): TargetProblem[] {
  const named = getCheckKind(check.kind).protects?.(check) ? listNamedNamespaces(check) : [];
  if (named.length === 0) return [];
  const existing = listTargetObjects(world.client, { resource: 'namespaces' }).map(({ metadata }) => metadata.name);
  const created = check.kind === 'unchanged' ? [] : withoutComments(lab.solution).split(/[^\w-]+/);
  return named
    .filter(([name]) => !existing.includes(name) && !created.includes(name))
    .map(([name, path]) => ({
      path,
      message: `the namespace "${name}" does not exist after the setup, so this check protects nothing in it.${didYouMean(name, existing)}`,
    }));
}

/** `world` is the cluster after the setup. If its API server is down, the objects cannot be examined. */
export const findTargetProblems = (lab: Lab, world: LabCluster): TargetProblem[] =>
  lab.checks.flatMap((check, i) => {
    let problems: TargetProblem[] = [];
    catchApiErrors(check, () => {
      problems = findUnknownTypes(check, lab, world);
      if (problems.length === 0) problems = findMissingNamespaces(check, lab, world);
      if (problems.length === 0 && check.kind === 'unchanged') problems = findEmptyProtections(check, lab, world);
      return [];
    });
    return problems.map((problem) => ({ ...problem, path: [i, ...problem.path] }));
  });
