import { parseGeneratedId } from '#practice/families/id.ts';
import { Choices } from '../practice/diagnosis/mutation/random.ts';
import { seedOfGenerated, toTaskId } from '../tasks/catalog.ts';
import type { Property, PropertyCase } from './property.ts';

const seedLimit = 1_000_000;

/**
 * Draws cases that take about `seconds` together. A property gets more of the time for each fault that it has found,
 * and one case in five returns to a subject that has had a fault.
 */
export function drawCases(
  properties: readonly Property[],
  regressions: readonly PropertyCase[],
  seed: number,
  seconds: number,
): PropertyCase[] {
  const choices = new Choices(seed);
  const queue = choices.shuffle(properties).map((property) => {
    const subjects = property.listSubjects();
    const weight = Math.sqrt(1 + regressions.filter((each) => each.property === property.name).length);
    const interval = property.seconds / weight;
    const suspects = subjects.filter((subject) => regressions.some((each) => each.subject === subject));
    return { property, subjects, suspects, interval, due: (interval * choices.below(100)) / 100 };
  });
  const cases: PropertyCase[] = [];
  for (let planned = 0; planned < seconds; ) {
    const next = queue.reduce((a, b) => (b.due < a.due ? b : a));
    const pool = next.suspects.length > 0 && choices.oneIn(5) ? next.suspects : next.subjects;
    cases.push({
      property: next.property.name,
      subject: pool[choices.below(pool.length)]!,
      seed: choices.below(seedLimit),
    });
    next.due += next.interval;
    planned += next.property.seconds;
  }
  return cases;
}

/** Lists every variant and property of a task. The ID can also be that of a family, or of one generated task. */
export function listCasesOf(properties: readonly Property[], id: string, seed: number): PropertyCase[] {
  const generated = parseGeneratedId(id);
  const prefix = `${toTaskId(id)}/`;
  return properties.flatMap(({ name, listSubjects, listSeeds = () => [seed] }) =>
    listSubjects()
      .filter((subject) => `${subject}/`.startsWith(prefix))
      .flatMap((subject) =>
        (generated ? [seedOfGenerated(generated)] : listSeeds(subject)).map((each) => ({
          property: name,
          subject,
          seed: each,
        })),
      ),
  );
}

const quote = (word: string): string => (/^[\w/.-]+$/.test(word) ? word : `"${word}"`);

export const formatRepeatCommand = ({ property, subject, seed }: PropertyCase): string =>
  `npm run explore -- ${quote(subject)} --property ${property} --seed ${seed}`;
