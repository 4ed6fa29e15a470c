// After random guesses, the hints of an incident lead to full points, never repeat a repair, and blame no harmless change.
import { expect } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { sortFaults } from '#practice/diagnosis/incident/evidence.ts';
import { splitScript } from '#practice/diagnosis/scripts.ts';
import { drawIncident } from '#practice/labs/incidents/draw.ts';
import type { IncidentLevel } from '#practice/labs/incidents/types.ts';
import type { PlaceholderValues, PlannedFault } from '#practice/labs/index.ts';
import type { Property } from '../../../explore/property.ts';
import { Choices } from '../../diagnosis/mutation/random.ts';
import { listRightCandidates } from '../../labs/incidents/candidates/proof.ts';
import {
  brokenState,
  createIncident,
  getFault,
  gradeAfter,
  healthyState,
  type Incident,
} from '../../labs/incidents/proof.ts';
import { fillValues, Guesser } from './guesser.ts';
import { harmfulGuesses, harmlessGuesses } from './guesses.ts';

const levels: Readonly<Record<string, IncidentLevel>> = { easy: 1, exam: 2, hard: 3 };
const maxRounds = 12;

/** Returns a right repair that is not the solution's, if the fault has one. */
function findOtherRepair(
  lab: Incident,
  fault: PlannedFault,
  values: PlaceholderValues,
  choices: Choices,
): string | undefined {
  const alone = { ...lab, incident: { ...lab.incident, faults: [fault], distractions: [] } };
  const broken = brokenState(alone);
  const setup = { fault: getFault(fault.id), lab: alone, values, healthy: healthyState(alone), broken };
  const scripts = [...fault.also, ...listRightCandidates(setup)];
  return choices.shuffle(scripts).find((script) => gradeAfter(alone, broken, script).points === 100);
}

/** The user repairs some faults, the last one in another way, and then guesses. */
function drawGuesses(subject: string, seed: number): { lab: Incident; lines: string[]; harmful: string[] } {
  const options = { level: levels[subject] ?? expect.unreachable(), seed };
  const lab = createIncident(options);
  const { values = {} } = drawIncident(readIncidentCatalog(), options) ?? {};
  const choices = new Choices(seed);
  const drawSome = (guesses: readonly string[]): string[] =>
    choices
      .shuffle(guesses)
      .slice(0, 1 + choices.below(2))
      .map((guess) => fillValues(guess, values));

  const faults = sortFaults(lab.incident.faults);
  const repaired = faults.slice(0, choices.below(faults.length + 1));
  const repairs = repaired.map(
    (fault) => (fault === repaired.at(-1) && findOtherRepair(lab, fault, values, choices)) || fault.repair,
  );
  const harmful = choices.oneIn(5) ? [] : drawSome(harmfulGuesses);
  const shuffled = choices.shuffle([...harmful, ...drawSome(harmlessGuesses)]);

  return { lab, harmful, lines: [...repairs.flatMap((script) => splitScript(`${script}\nsleep 60`)), ...shuffled] };
}

function followHintsToTheEnd(user: Guesser, harmful: readonly string[]): void {
  const rounds: string[] = [];
  const followed: string[] = [];
  for (let hints = user.readHints(); !user.isSolved; hints = user.readHints()) {
    rounds.push(hints);
    const story = [...user.listLines(), ...rounds].join('\n=====\n');
    expect(rounds.length, story).toBeLessThan(maxRounds);
    expect([undefined, ...harmful], story).toContain(user.findBlamedLine());

    const repair = JSON.stringify(user.findRepair() ?? expect.unreachable(`the hints have no commands:\n${story}`));
    expect(followed, story).not.toContain(repair);
    followed.push(repair);
    user.followHints();
  }
}

export const wrongGuesses: Property = {
  name: 'wrong-guesses',
  seconds: 10,
  listSubjects: () => Object.keys(levels),
  examples: [['hard', 1]],
  run(subject, seed) {
    const { lab, lines, harmful } = drawGuesses(subject, seed);
    followHintsToTheEnd(new Guesser(lab, lines.join('\n')), harmful);
  },
};
