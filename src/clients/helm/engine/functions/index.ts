// Collects the Sprig and Helm template functions, except those that execute templates.
import type { GoFunction } from '#lib/go/goValues.ts';
import type { TemplateFunctionDeps } from '../templateFunctionDeps.ts';
import { createCertificateFunctions } from './certificates.ts';
import { createCryptoFunctions } from './crypto.ts';
import { createDateFunctions } from './dates.ts';
import { dictFunctions } from './dicts.ts';
import { encodingFunctions } from './encodings.ts';
import { listFunctions } from './lists.ts';
import { numberFunctions } from './numbers.ts';
import { pathUrlSemverFunctions } from './pathUrlSemver.ts';
import { reflectionFunctions } from './reflection.ts';
import { regexpFunctions } from './regexps.ts';
import { stringFunctions } from './strings.ts';

const statelessFunctions = {
  ...stringFunctions,
  ...numberFunctions,
  ...reflectionFunctions,
  ...listFunctions,
  ...dictFunctions,
  ...encodingFunctions,
  ...regexpFunctions,
  ...pathUrlSemverFunctions,
};

export const createHelmTemplateFunctions = (deps: TemplateFunctionDeps): Readonly<Record<string, GoFunction>> => ({
  ...statelessFunctions,
  ...createDateFunctions(deps),
  ...createCryptoFunctions(deps),
  ...createCertificateFunctions(deps),
});
