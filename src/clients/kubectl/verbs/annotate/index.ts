// kubectl annotate: sets and removes annotations.
import type { KubectlVerb } from '../../call.ts';
import { CommandError } from '../../errors.ts';
import { type MetadataMapChanges, type MetadataMapCommand, updateMetadataMap } from '../label/change.ts';

/** Can be overwritten without --overwrite, because the rollout history depends on it. */
const changeCause = 'kubernetes.io/change-cause';

function parseAnnotations(pairs: readonly string[]): MetadataMapChanges {
  const set: Record<string, string> = {};
  const remove: string[] = [];
  for (const pair of pairs) {
    const equals = pair.indexOf('=');
    if (equals > 0) set[pair.slice(0, equals)] = pair.slice(equals + 1);
    else remove.push(pair.slice(0, -1));
  }
  const both = remove.filter((key) => Object.hasOwn(set, key));
  if (both.length > 0)
    throw new CommandError(
      `can not both modify and remove the following annotation(s) in the same command: ${both.join(', ')}`,
    );
  return { set, remove };
}

function overwritten(current: Readonly<Record<string, string>>, { set }: MetadataMapChanges): Error[] {
  const declared = Object.keys(set).filter(
    (key) => Object.hasOwn(current, key) && current[key] !== set[key] && key !== changeCause,
  );
  if (declared.length === 0) return [];
  return [
    new CommandError(
      `--overwrite is false but found the following declared annotation(s): ${declared.map((key) => `'${key}' already has a value (${current[key]})`).join('; ')}`,
    ),
  ];
}

const annotations: MetadataMapCommand = {
  exampleFile: 'rsrc',
  word: 'annotation',
  field: 'annotations',
  parse: parseAnnotations,
  overwritten,
  outcome: () => 'annotated',
  reportsMissing: false,
};

export const annotate: KubectlVerb = {
  command: 'annotate',
  asksFirst: 'namespace',
  run: (call) => updateMetadataMap(call, annotations),
};
