// Finds and edits the manifest with which the user has written an object, or has tried to.

import type { ClusterState } from '#cluster/index.ts';
import { updateYamlText } from '#lib/yaml/yamlEdit.ts';
import { listWrites } from '../blame/attempts.ts';
import { findLastChange, toPlace } from '../blame/writers.ts';
import type { Difference, PartDifference, Place } from '../compare/difference.ts';
import { parseObjectId } from '../compare/objects.ts';
import { applyValues, valueAt } from '../compare/values.ts';
import { findFile, hasKind, parseDocuments } from '../files.ts';
import type { Work } from '../types.ts';
import { hasValue } from '../words.ts';
import { omitDefaults } from './defaults.ts';
import { replaceValues } from './hostSteps.ts';
import { formatManifest } from './objectSteps.ts';

/** A rejected manifest may not be valid YAML, so only its text can show which document defines an object. */
function findDocument(text: string, { subject }: Place): string | undefined {
  const { kind, name } = parseObjectId(subject);
  const documents = text.split(/^---.*\n/m).filter((each) => hasKind(each, kind) && hasValue(each, name));
  return documents.length === 1 ? documents[0] : undefined;
}

export function findOwnManifest({ steps, state }: Work, object: Place): Place | undefined {
  return steps
    .filter((step) => listWrites(step).some(({ options }) => options.includes('filename')))
    .flatMap(({ effects }) => effects?.filesRead.map((file) => toPlace(state, file)) ?? [])
    .filter((file) => findDocument(findFile(state, file)?.text ?? '', object))
    .findLast((file) => findLastChange({ steps, state }, (each) => findFile(each, file)?.text));
}

/** Returns the same text if the edits have no certain place in it. */
export function editManifest(
  state: ClusterState,
  text: string,
  first: Difference,
  edits: readonly PartDifference[],
): string {
  const document = findDocument(text, first) ?? '';
  const [own] = parseDocuments(document);
  const withDocument = (edited = document): string => text.replace(document, () => edited);
  if (first.type === 'object' && first.reference) {
    const manifest = formatManifest(omitDefaults(state, first.reference, own));
    return withDocument(updateYamlText(document, parseDocuments(manifest)[0]) ?? manifest);
  }

  const hasPlace = ({ path, mine }: PartDifference): boolean =>
    Boolean(valueAt(own, path.slice(0, -1))) && typeof valueAt(own, path) === typeof mine;
  // An export is stale once it has been applied.
  if (valueAt(own, ['metadata', 'resourceVersion'])) return text;
  const updated = edits.every(hasPlace) ? updateYamlText(document, applyValues(own, edits)) : undefined;
  return withDocument(replaceValues(document, edits) ?? updated);
}
