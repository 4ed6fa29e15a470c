// The simulated functions of yq. The lexer knows the names of the others.
import { getOwn } from '#lib/json.ts';
import { YqLimitError } from '../errors.ts';
import { collectionFunctions } from './collections.ts';
import type { YqFunction, YqFunctions } from './define.ts';
import { encodingFunctions } from './encodings.ts';
import { stringFunctions } from './strings.ts';
import { structureFunctions } from './structure.ts';

const functions: YqFunctions = {
  ...collectionFunctions,
  ...encodingFunctions,
  ...stringFunctions,
  ...structureFunctions,
};

export function findYqFunction(name: string): YqFunction {
  const found = getOwn(functions, name);
  if (!found) throw new YqLimitError(`the yq operator ${name}`);
  return found;
}
