// Expands labs into the variants that the tests verify.
import { allLabVariants, declaredReleaseOf, type Lab } from '#practice/labs/index.ts';
import { runsAllVariants } from '../../sampling.ts';
import { selectableReleases } from '#releases/index.ts';

/**
 * Returns the lab's first variant, or all of them under `npm run proofs`, each with a test name and whether it is the
 * first.
 */
export function labVariants(shape: Lab): [name: string, lab: Lab, first: boolean][] {
  const labs = allLabVariants(shape);
  const named = labs.map((lab, i): [string, Lab, boolean] => [
    labs.length > 1 ? `${shape.id}, values ${i + 1}` : shape.id,
    lab,
    i === 0,
  ]);
  const all = [...named, ...variantsOnOtherReleases(shape)];
  return runsAllVariants ? all : all.slice(0, 1);
}

/** A lab that takes version numbers from the release is also verified on the other releases, with its first values. */
function variantsOnOtherReleases(shape: Lab): [name: string, lab: Lab, first: boolean][] {
  if (!JSON.stringify(shape).includes('__K8S_')) return [];
  return selectableReleases
    .filter((release) => release !== declaredReleaseOf(shape))
    .map(({ name }) => [`${shape.id} on v${name}`, allLabVariants({ ...shape, kubernetes: name })[0] as Lab, false]);
}
