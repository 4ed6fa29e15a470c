// Recognizes work that the user did in another namespace, object, field, file or host than the one that needs it.
import { isSimilarName } from '#lib/formats/editDistance.ts';
import { deepEqual } from '#lib/json.ts';
import {
  type Difference,
  type FieldDifference,
  isExtra,
  isMissing,
  isPart,
  isSameSubject,
  keyOf,
} from '../compare/difference.ts';
import { parseObjectId } from '../compare/objects.ts';
import { measureSimilarity, valueAt } from '../compare/values.ts';
import { baseNameOf, isAnswerFile, parseDocuments } from '../files.ts';
import type { DiagnosedTask } from '../types.ts';
import { splitWords } from '../words.ts';

/** Returns the kind and the name of the object in a manifest. Any other file is identified by its text. */
function identifyContent(text = ''): string {
  const [document] = parseDocuments(text);
  const name = valueAt(document, ['metadata', 'name']);
  return name === undefined ? text : `${valueAt(document, ['kind'])}/${name}`;
}

function isSameCreation(task: DiagnosedTask, needed: Difference, own: Difference): boolean {
  if (needed.type === 'file' && own.type === 'file') {
    if (needed.reference?.directory !== own.mine?.directory) return false;
    // Every backup and every staged copy resembles its original, so only an answer is recognized under another path.
    if (!isAnswerFile(task, needed)) return own.subject === needed.subject;

    const content = identifyContent(own.mine?.text);
    const hasSameContent = content !== '' && content === identifyContent(needed.reference?.text);
    return hasSameContent || isSimilarName(baseNameOf(own.subject), baseNameOf(needed.subject));
  }
  const wanted = parseObjectId(needed.subject);
  const found = parseObjectId(own.subject);
  if (wanted.name === found.name) return wanted.kind.replace('Cluster', '') === found.kind.replace('Cluster', '');
  // With another name and in another namespace, it is rather a scratch object.
  const hasSameContent =
    wanted.namespace === found.namespace &&
    needed.type === 'object' &&
    own.type === 'object' &&
    measureSimilarity({ ...needed.reference, metadata: 0 }, { ...own.mine, metadata: 0 }) > 0.9;
  return wanted.kind === found.kind && (hasSameContent || isSimilarName(found.name, wanted.name));
}

function isSameSetting(needed: FieldDifference, own: FieldDifference): boolean {
  const isSibling = isSameSubject(needed, own) && deepEqual(needed.path.slice(0, -1), own.path.slice(0, -1));
  if (isSibling && typeof needed.path.at(-1) === 'number') return false;
  const hasSameRole = keyOf(needed) === keyOf(own) || (isSibling && isExtra(own));
  return hasSameRole && measureSimilarity([needed.reference].flat(), [own.mine].flat()) > 0.7;
}

/** Whether the user's `own` has what `needed` lacks. */
export function isMisplaced(task: DiagnosedTask, needed: Difference, own: Difference): boolean {
  if (needed === own || isExtra(needed) || isMissing(own)) return false;
  if (needed.type === 'field') return own.type === 'field' && isSameSetting(needed, own);
  if (needed.type === 'lines') {
    if (!isPart(own) || needed.subject !== own.subject) return false;
    const isElsewhere = needed.host !== own.host || !deepEqual(needed.path, own.path);
    return isElsewhere && measureSimilarity(splitWords(needed.reference), splitWords(own.mine)) > 0.6;
  }
  const isCreated = ['object', 'release', 'file'].includes(needed.type) && own.type === needed.type;
  return isCreated && isMissing(needed) && isExtra(own) && isSameCreation(task, needed, own);
}
